// The check-in buttons for one person: in, out, give proxy, end proxy. Each adds an entry to the attendance log.
import { useEffect, useState } from "preact/hooks";
import { fieldProblem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Field } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { messages } from "../../../i18n/messages";
import { MembersField } from "../register/person-picker";
import type { RegisterEntry } from "../register/use-register";
import type { OfficerProps } from "../register/with-register";
import { admitIfInvitee, lacksName } from "./admit";
import type { AttendanceStatus } from "./attendance-status";
import { confirmAdmission } from "./confirmations";
import { isRehearsal } from "./desk-times";
import { describeDeskRefusal } from "./refusals";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** How long the buttons stay inactive after a change. Longer than a double tap. */
const SETTLE_DELAY_MS = 700;

export interface CheckInProps extends OfficerProps {
  person: RegisterEntry;
  status: AttendanceStatus;
  /** Whether entries get an earlier time, such as when they are copied from a paper list. */
  isBackdated: boolean;
  /** Asks for confirmation if needed. Resolves to false if the officer cancels. */
  mayCheckIn(): Promise<boolean>;
  enter(line: Schemas["JournalRequest"]): Promise<void>;
  /** Called after an invitee has become a member, with the name if the officer has entered one. */
  onNewMember(name?: string): void;
}

/** Backdated entries get all buttons, because the current state does not say which ones applied then. */
export function CheckInButtons(props: CheckInProps) {
  const { live, register, person, status, isBackdated } = props;
  const { meeting } = live;
  const isIn = status.presence === "present";
  const isSettled = useSettled(`${status.presence}/${!status.given}`);
  const labelled = (action: string) => text("for-person", { action, name: person.name });
  const enter = async (kind: Schemas["JournalKind"], { name, holderId }: FormValues = {}) => {
    if (kind === "IN" && !(await props.mayCheckIn())) {
      return;
    }
    const holder = register.byId.get(holderId ?? "");
    if (!(await confirmAdmission([{ ...person, name: name ?? person.name }, ...(holder ? [holder] : [])]))) {
      return;
    }
    const memberId = await admitIfInvitee(meeting, person, name);
    await props.enter({ kind, memberId, ...(holder && { holderId: await admitIfInvitee(meeting, holder) }) });
    if (person.invited || holder?.invited) {
      props.onNewMember(name);
    }
  };
  const giveProxy = async (values: FormValues) => {
    if (!register.byId.has(values.holderId ?? "")) {
      throw fieldProblem("holderId", text("choose"));
    }
    await enter("PROXY", values).catch((problem) => {
      const cause = describeDeskRefusal(problem);
      throw cause ? fieldProblem("holderId", cause) : problem;
    });
  };
  const button = (kind: "IN" | "OUT" | "PROXY_ENDED") => (
    <ActionButton
      kind={kind === "IN" && !isIn ? "small primary" : "small"}
      ariaLabel={labelled(text(kind))}
      onPress={() => enter(kind)}
      errorText={describeDeskRefusal}
    >
      {text(kind)}
    </ActionButton>
  );
  const nameField = lacksName(person) && <Field name="name" label={text("name")} required />;
  const hasHall = meeting.details.form !== "POSTAL";
  const canGive = meeting.details.proxyLimit !== 0 && person.weight !== "0" && (!status.given || isBackdated);
  const holders = isRehearsal(meeting) ? register : { ...register, searchMembers: register.search };
  return (
    <div class={isSettled ? "entry-actions" : "entry-actions settling"}>
      {hasHall && nameField && (
        <FormButton
          kind="small primary"
          label={text("IN")}
          ariaLabel={labelled(text("IN"))}
          title={person.name}
          onSubmit={(values) => enter("IN", values)}
        >
          {nameField}
        </FormButton>
      )}
      {hasHall && !nameField && button(isIn && !isBackdated ? "OUT" : "IN")}
      {hasHall && isBackdated && !person.invited && button("OUT")}
      {canGive && (
        <FormButton
          label={text("PROXY")}
          ariaLabel={labelled(text("PROXY"))}
          title={text("proxy.of", { name: person.name })}
          action={text("save")}
          onSubmit={giveProxy}
        >
          {nameField}
          <MembersField name="holderId" label={text("proxy.holder")} register={holders} except={person.id} />
        </FormButton>
      )}
      {status.given && button("PROXY_ENDED")}
    </div>
  );
}

/** False for a moment after a change, so that a double tap or another desk's entry cannot turn "In" into "Out". */
function useSettled(state: string): boolean {
  const [settled, setSettled] = useState(state);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(state), SETTLE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [state]);
  return settled === state;
}
