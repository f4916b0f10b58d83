import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { confirm } from "../../../components/overlay/dialog";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { formatWeight, unitWeight } from "../../../i18n/weights";
import { forgetLinkToken } from "../../mail-links/use-link-token";
import { useVoter } from "../../proposal/vote/voter-context";
import type { LiveMeeting } from "../core/use-meeting";
import type { Seat } from "./seat";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");
const linkText = messages<typeof import("../../../i18n/link.en.json")>("link");

const PRESENCE = "/api/v1/meetings/{id}/floor/me/presence";

/** Shows who is voting on this page and whether they are present, with buttons to join and leave. */
export function Presence({
  live: { meeting, floor, scale },
  seat,
  name,
}: {
  live: LiveMeeting;
  seat: Seat;
  name: string;
}) {
  const { form } = meeting.details;
  const { hasOnlyLink } = useVoter();
  const { chairId, secretaryId, tellerIds } = meeting.officers;
  const path = { id: meeting.id };
  const join = async () => {
    const proxyEndWarning = seat.proxy && text("join.ends-proxy", { name: seat.proxy.name });
    if (!proxyEndWarning || (await confirm({ title: text("join"), body: proxyEndWarning, action: text("join") }))) {
      seat.apply(await api.put(PRESENCE, { path }));
    }
  };
  return (
    <div class="stack tight">
      <p class="row small">
        <strong dir="auto">{name}</strong>
        {BigInt(seat.weight) !== unitWeight(scale) && (
          <span>{text("weight", { weight: formatWeight(seat.weight, scale) })}</span>
        )}
        {form !== "POSTAL" && seat.present && <Badge tone="good">{text("present")}</Badge>}
        {hasOnlyLink && !seat.present && (
          <button type="button" class="link small" onClick={forgetLinkToken}>
            {linkText("ballot.not-me")}
          </button>
        )}
        {seat.present && floor?.canJoin && floor.vote?.phase !== "ACTIVE" && (
          <ActionButton kind="small" onPress={() => api.delete(PRESENCE, { path }).then(seat.apply)}>
            {text("leave")}
          </ActionButton>
        )}
      </p>
      {hasOnlyLink && [chairId, secretaryId, ...tellerIds].includes(seat.id) && (
        <a href="#sign-in">{text("officer.sign-in")}</a>
      )}
      {form === "POSTAL" || seat.present ? null : floor?.canJoin ? (
        <ActionButton kind="primary" onPress={join}>
          {text("join")}
        </ActionButton>
      ) : (
        <p class="quiet">{text(form === "HALL" ? "join.desk" : "join.later")}</p>
      )}
    </div>
  );
}
