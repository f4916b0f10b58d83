// Badges for agenda items and the outcomes of their votes.
import { Icon } from "../../../../components/picture/icon";
import { type ApiState, Badge, StateBadge } from "../../../../components/text/badge";
import { messages } from "../../../../i18n/messages";
import { formatList } from "../../../../i18n/numbers";
import type { Floor, Item, VoteState } from "../types";
import { decidingVoteOn, isVoidVote, winnersOf } from "./subjects";

const text = messages<typeof import("../../../../i18n/meeting.en.json")>("meeting");

export function NotInNotice() {
  return <Badge tone="accent">{text("not-in-notice")}</Badge>;
}

interface OutcomeBadgeProps {
  vote: Pick<VoteState, "phase" | "outcome" | "noBallots">;
  system: string | undefined;
}

/** The outcome of a vote. A canceled or empty vote gets its own badge, so it does not look rejected. */
export function OutcomeBadge({ vote, system }: OutcomeBadgeProps) {
  const { phase, outcome, noBallots } = vote;
  if (isVoidVote(vote)) {
    return <Badge>{text(noBallots ? "void.empty" : "void.canceled")}</Badge>;
  }
  const state = phase === "ACTIVE" || phase === "PENDING" ? phase : ((outcome as ApiState | null) ?? "TALLYING");
  // A secret vote with too few ballots also ends as NO_QUORUM, even if the meeting has its quorum.
  return state === "NO_QUORUM" ? <Badge>{text("few-voters")}</Badge> : <StateBadge state={state} system={system} />;
}

/** An item's status in the agenda list: its winners, or the state of its vote. */
export function ItemOutcome({ item, floor }: { item: Item; floor: Floor | null }) {
  const vote = floor && decidingVoteOn(item.id, floor);
  const winners = vote?.phase === "CLOSED" ? winnersOf(item) : [];
  return winners.length > 0 ? (
    <span class="winners">
      <Icon name="check" /> <bdi>{formatList(winners)}</bdi>
    </span>
  ) : vote ? (
    <OutcomeBadge vote={vote} system={item.voting?.system} />
  ) : null;
}
