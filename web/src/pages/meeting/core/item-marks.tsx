// The badges of items and their votes.
import { type ApiState, Badge, StateBadge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import type { VoteState } from "./types";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

export function NotInNotice() {
  return <Badge tone="accent">{text("not-in-notice")}</Badge>;
}

export function OutcomeBadge({
  vote: { phase, outcome },
  system,
}: {
  vote: Pick<VoteState, "phase" | "outcome">;
  system: string | undefined;
}) {
  const state = phase === "ACTIVE" || phase === "PENDING" ? phase : ((outcome as ApiState | null) ?? "TALLYING");
  // A secret vote with too few ballots ends so too, even if the meeting has its quorum.
  return state === "NO_QUORUM" ? <Badge>{text("few-voters")}</Badge> : <StateBadge state={state} system={system} />;
}
