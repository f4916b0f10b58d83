import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { confirm } from "../../../components/overlay/dialog";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { formatWeight, unitWeight } from "../../../i18n/weights";
import { forgetLinkToken } from "../../mail-links/use-link-token";
import { useVoter } from "../../proposal/vote/voter-context";
import type { LiveMeeting } from "../core/use-meeting";
import type { MeetingMember } from "./meeting-member";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");
const linkText = messages<typeof import("../../../i18n/link.en.json")>("link");

const PRESENCE = "/api/v1/meetings/{id}/floor/me/presence";

interface Props {
  live: LiveMeeting;
  member: MeetingMember;
  name: string;
}

/** Shows who is voting on this page and whether they are present, with buttons to join and leave. */
export function Presence({ live: { meeting, floor, scale }, member, name }: Props) {
  const { form } = meeting.details;
  const { hasOnlyLink } = useVoter();
  const { chairId, secretaryId, tellerIds } = meeting.officers;
  const path = { id: meeting.id };
  const join = async () => {
    const proxyEndWarning = member.proxy && text("join.ends-proxy", { name: member.proxy.name });
    if (!proxyEndWarning || (await confirm({ title: text("join"), body: proxyEndWarning, action: text("join") }))) {
      member.apply(await api.put(PRESENCE, { path }));
    }
  };
  return (
    <div class="stack tight">
      <p class="row small">
        <strong dir="auto">{name}</strong>
        {BigInt(member.weight) !== unitWeight(scale) && (
          <span>{text("weight", { weight: formatWeight(member.weight, scale) })}</span>
        )}
        {form !== "POSTAL" && member.present && <Badge tone="good">{text("present")}</Badge>}
        {hasOnlyLink && !member.present && (
          <button type="button" class="link small" onClick={forgetLinkToken}>
            {linkText("ballot.not-me")}
          </button>
        )}
        {member.present && floor?.canJoin && floor.vote?.phase !== "ACTIVE" && (
          <ActionButton kind="small" onPress={() => api.delete(PRESENCE, { path }).then(member.apply)}>
            {text("leave")}
          </ActionButton>
        )}
      </p>
      {hasOnlyLink && [chairId, secretaryId, ...tellerIds].includes(member.id) && (
        <a href="#sign-in">{text("officer.sign-in")}</a>
      )}
      {form === "POSTAL" || member.present ? null : floor?.canJoin ? (
        <ActionButton kind="primary" onPress={join}>
          {text("join")}
        </ActionButton>
      ) : (
        <p class="quiet">{text(form === "HALL" ? "join.desk" : "join.later")}</p>
      )}
    </div>
  );
}
