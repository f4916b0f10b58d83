import { api } from "../../../api/client";
import type { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Field } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { formatWeight, unitWeight } from "../../../i18n/weights";
import { causeOf, fieldProblem } from "../register/officer-input";
import { MembersField } from "../register/person-picker";
import type { RegisterEntry } from "../register/use-register";
import { MemberName, type OfficerProps } from "../register/with-register";
import type { Standing } from "./standings";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

interface Props extends OfficerProps {
  person: RegisterEntry;
  standing: Standing;
  canWrite: boolean;
  isAfterwards: boolean;
  enter(line: Schemas["JournalRequest"]): Promise<void>;
  /** Gets the name if it is a new one. */
  onNewMember(name?: string): void;
}

/** A member or invitee in the desk's list, with their proxies and buttons. */
export function DeskRow(props: Props) {
  const {
    live,
    register,
    person,
    canWrite,
    standing: { where, given, holds },
  } = props;
  return (
    <li>
      <div>
        <strong>
          <bdi>{person.name}</bdi>
        </strong>{" "}
        {where !== "absent" && <Badge tone={where === "present" ? "good" : "info"}>{text(where)}</Badge>}
        {person.invited && <Badge>{text("invited")}</Badge>}
        <div class="quiet small">
          {BigInt(person.weight) !== unitWeight(live.space ?? {}) && (
            <p>{text("weight", { weight: formatWeight(person.weight, live.space ?? {}) })}</p>
          )}
          {given && (
            <p>
              {text.with(given.confirmed ? "proxy.given" : "proxy.waits", {
                name: <MemberName id={given.holderId} register={register} />,
              })}
            </p>
          )}
          {holds.length > 0 && (
            <p>
              {text("proxy.holds", { names: formatList(holds.flatMap((id) => register.byId.get(id)?.name ?? [])) })}
            </p>
          )}
        </div>
      </div>
      {(canWrite || (person.invited && live.meeting.state === "NOTICED")) && (
        <div class="entry-actions">{person.invited ? <AdmitButton {...props} /> : <MemberButtons {...props} />}</div>
      )}
    </li>
  );
}

/** "In" and "Out" keep their places, so that a double tap or another desk's entry cannot turn one into the other. */
function MemberButtons({
  live,
  register,
  person: { id: memberId, name, weight },
  standing,
  isAfterwards,
  enter,
}: Props) {
  const labelled = (action: string) => text("for-person", { action, name });
  const button = (kind: "IN" | "OUT" | "PROXY_ENDED", isLikely = false) => (
    <ActionButton
      kind={isLikely ? "small primary" : "small"}
      ariaLabel={labelled(text(kind))}
      onPress={() => enter({ kind, memberId })}
      errorText={causeOf}
    >
      {text(kind)}
    </ActionButton>
  );
  const giveProxy = async ({ holderId }: FormValues) => {
    if (!holderId?.trim()) {
      throw fieldProblem("holderId", text("choose"));
    }
    await enter({ kind: "PROXY", memberId, holderId }).catch((problem) => {
      const cause = causeOf(problem);
      throw cause ? fieldProblem("holderId", cause) : problem;
    });
  };
  const hasHall = live.meeting.details.form !== "POSTAL";
  const canGive = live.meeting.details.proxyLimit !== 0 && weight !== "0" && (!standing.given || isAfterwards);
  return (
    <>
      {hasHall && button("IN", standing.where !== "present")}
      {hasHall && button("OUT")}
      {canGive && (
        <FormButton
          label={text("PROXY")}
          ariaLabel={labelled(text("PROXY"))}
          title={text("proxy.of", { name })}
          action={text("save")}
          onSubmit={giveProxy}
        >
          <MembersField name="holderId" label={text("proxy.holder")} register={register} except={memberId} />
        </FormButton>
      )}
      {standing.given && button("PROXY_ENDED")}
    </>
  );
}

function AdmitButton({ live: { meeting }, person, onNewMember }: Props) {
  const label = text("admit-invitee");
  const admit = async ({ name }: FormValues) => {
    const path = { idOrSlug: meeting.spaceId, meetingId: meeting.id };
    const body = { invitationId: person.id, ...(name && { name }) };
    try {
      await api.post("/api/v1/spaces/{idOrSlug}/meetings/{meetingId}/admissions", { path, body });
    } catch (problem) {
      // If the invitee has accepted meanwhile, the new list shows them as a member.
      if ((problem as Problem).code !== "invitation-closed") {
        throw problem;
      }
    }
    onNewMember(name);
  };
  return (
    <FormButton
      label={label}
      ariaLabel={text("for-person", { action: label, name: person.name })}
      title={person.name}
      onSubmit={admit}
    >
      <p>{text("admit-invitee.hint")}</p>
      {person.name.endsWith("@…") && <Field name="name" label={text("name")} required />}
    </FormButton>
  );
}
