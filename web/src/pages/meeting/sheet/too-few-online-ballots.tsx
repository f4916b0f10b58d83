import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import { ActionButton } from "../../../components/form/action-button";
import { confirm } from "../../../components/overlay/dialog";
import { messages } from "../../../i18n/messages";
import type { Item, VoteState } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Warns of a secret postal item with too few online ballots. After the count, the chair can repeat it on paper. */
export function TooFewOnlineBallots({ live, item, vote }: { live: LiveMeeting; item: Item; vote: VoteState }) {
  const { id, details } = live.meeting;
  const sheet = useGet("/api/v1/meetings/{id}/floor/sheets/{proposalId}", {
    path: { id, proposalId: vote.proposalId },
  }).data;
  if (!sheet?.tooFewOnline) {
    return null;
  }
  const label = text("few-online.again");
  const repeat = async () => {
    if (await confirm({ title: label, body: text("few-online.again.hint"), action: label })) {
      const body = { subjectId: item.id, textHash: item.text.hash, kind: "AGAIN" as const, heldAt: details.endsAt };
      live.applyFloor((await api.post("/api/v1/meetings/{id}/floor/votes", { path: { id }, body })).data);
    }
  };
  return (
    <section class="card stack">
      <h2 dir="auto">{item.text.title}</h2>
      <p>{text("few-online", { least: Number(item.voting?.rules?.leastBallots) })}</p>
      {vote.phase === "CLOSED" && sheet.state === "WAIVED" && live.offices.isChair && (
        <ActionButton onPress={repeat}>{label}</ActionButton>
      )}
    </section>
  );
}
