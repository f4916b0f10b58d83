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
import { lacksName, memberIdOf } from "./admit";
import { isRehearsal } from "./desk-times";
import { mayAdmit } from "./questions";
import { refusalOf } from "./refusals";
import type { Standing } from "./standings";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** How long the buttons stay inactive after a change. Longer than a double tap. */
const SETTLE_DELAY_MS = 700;

export interface MemberProps extends OfficerProps {
  person: RegisterEntry;
  standing: Standing;
  /** Whether entries are backdated, such as from a paper list. */
  isAfterwards: boolean;
  /** Asks for confirmation if needed. Resolves to false if the officer cancels. */
  mayCheckIn(): Promise<boolean>;
  enter(line: Schemas["JournalRequest"]): Promise<void>;
  /** Called after an invitee has become a member, with the name if the officer has entered one. */
  onNewMember(name?: string): void;
}

/** Backdated entries get all buttons, because the current state does not say which ones applied then. */
export function MemberButtons(props: MemberProps) {
  const { live, register, person, standing, isAfterwards } = props;
  const { meeting } = live;
  const isIn = standing.where === "present";
  const isSettled = useSettled(`${standing.where}/${!standing.given}`);
  const labelled = (action: string) => text("for-person", { action, name: person.name });
  const enter = async (kind: Schemas["JournalKind"], { name, holderId }: FormValues = {}) => {
    if (kind === "IN" && !(await props.mayCheckIn())) {
      return;
    }
    const holder = register.byId.get(holderId ?? "");
    if (!(await mayAdmit([{ ...person, name: name ?? person.name }, ...(holder ? [holder] : [])]))) {
      return;
    }
    const memberId = await memberIdOf(meeting, person, name);
    await props.enter({ kind, memberId, ...(holder && { holderId: await memberIdOf(meeting, holder) }) });
    if (person.invited || holder?.invited) {
      props.onNewMember(name);
    }
  };
  const giveProxy = async (values: FormValues) => {
    if (!register.byId.has(values.holderId ?? "")) {
      throw fieldProblem("holderId", text("choose"));
    }
    await enter("PROXY", values).catch((problem) => {
      const cause = refusalOf(problem);
      throw cause ? fieldProblem("holderId", cause) : problem;
    });
  };
  const button = (kind: "IN" | "OUT" | "PROXY_ENDED") => (
    <ActionButton
      kind={kind === "IN" && !isIn ? "small primary" : "small"}
      ariaLabel={labelled(text(kind))}
      onPress={() => enter(kind)}
      errorText={refusalOf}
    >
      {text(kind)}
    </ActionButton>
  );
  const nameField = lacksName(person) && <Field name="name" label={text("name")} required />;
  const hasHall = meeting.details.form !== "POSTAL";
  const canGive = meeting.details.proxyLimit !== 0 && person.weight !== "0" && (!standing.given || isAfterwards);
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
      {hasHall && !nameField && button(isIn && !isAfterwards ? "OUT" : "IN")}
      {hasHall && isAfterwards && !person.invited && button("OUT")}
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
      {standing.given && button("PROXY_ENDED")}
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
