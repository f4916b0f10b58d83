// Decides a sealed vote from its turnout alone: a secret vote whose totals must stay encrypted.

import type { CastTotals, Decision } from "./decide";
import type { CountInput, ResultDocument } from "./model";
import { Ratio } from "./ratio";
import { checkQuorum } from "./thresholds";
import { addCast } from "./urn";

type Vote = Pick<CountInput, "rules" | "eligible" | "urn">;

/** Checks the quorum. The choices are unknown, so all weight counts for whatever the quorum measures. */
function quorumOf(vote: Vote, cast: CastTotals) {
  const all = Ratio.of(cast.weight);
  const measures = { inFavour: all, against: all, vetoing: Ratio.ZERO, abstaining: Ratio.ZERO, ...cast };
  const quorum = checkQuorum(vote, measures);
  return { quorum, isMissed: !quorum.holds && quorum.base !== "AGAINST" && !vote.rules.survey };
}

/**
 * Whether the totals must stay encrypted: too few encrypted ballots, or a missed quorum. Paper ballots in an urn count
 * only for the quorum, because their totals are public and hide no encrypted ballot.
 */
export function staysSealed(vote: Vote, cast: CastTotals): boolean {
  return cast.ballots < BigInt(vote.rules.leastBallots ?? 1) || quorumOf(vote, addCast(cast, vote.urn?.cast)).isMissed;
}

export function decideSealed(vote: CountInput, cast: CastTotals): Decision & Pick<ResultDocument, "sealed"> {
  const { quorum, isMissed } = quorumOf(vote, cast);
  const cannotObject = vote.system === "optimistic" && !quorum.holds;
  const outcome = vote.rules.survey ? "SURVEY_DONE" : cannotObject ? "SUCCEEDED" : "NO_QUORUM";
  return {
    quorum,
    outcome,
    winners: outcome === "SUCCEEDED" ? [1] : [],
    tied: [],
    sealed: isMissed ? "QUORUM" : "FEW_BALLOTS",
  };
}
