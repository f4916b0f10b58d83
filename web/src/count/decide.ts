// Turns scores into an outcome: applies thresholds and tie rules, and names the winners.
import { type CountInput, noneOption, type ResultDocument } from "./model";
import { maxRatio, Ratio } from "./ratio";
import { checkQuorum, checkThresholds, isApproved, type Measures, type ThresholdChecks } from "./thresholds";
import type { Draw } from "./tie-breaker";

export type Decision = Pick<ResultDocument, "winners" | "tied" | "drawn" | "outcome"> & ThresholdChecks;

/** The weight and number of all ballots. */
export interface CastTotals {
  weight: bigint;
  ballots: bigint;
}

const isLeftAsTie = ({ rules }: CountInput) => rules.ties === "STATUS_QUO" || rules.ties === "RUNOFF";

/** Draws up to `places` of the tied options by the published seed; none if the rules draw no lots. */
function drawLots({ rules }: CountInput, tiedOptions: readonly number[], places: number, draw: Draw): number[] {
  let left = [...tiedOptions];
  const taken: number[] = [];
  while (rules.ties === "SEEDED_DRAW" && taken.length < places && left.length > 1) {
    const next = draw(rules.tieSeed ?? "", left);
    taken.push(next);
    left = left.filter((option) => option !== next);
  }
  return taken;
}

/** Decides a for-or-against vote, which can also have a veto option. */
export function decideBasic(vote: CountInput, scores: readonly Ratio[], cast: CastTotals, draw: Draw): Decision {
  const measures = measuresOfBasic(scores, cast, vote.sums?.blank);
  const { inFavour, against } = measures;
  const checks = checkThresholds(vote, measures);
  const isTied = inFavour.numerator > 0n && inFavour.equals(against);
  const isAtThreshold = checks.approval?.left === checks.approval?.right && (checks.minimumApproval?.holds ?? true);
  const isUndecidedTie = isTied && isAtThreshold && (!isApproved(checks) || vote.rules.edition !== "2");
  const [lot] = isUndecidedTie ? drawLots(vote, [1, 2], 1, draw) : [];
  const outcome = (): ResultDocument["outcome"] => {
    const quorumCountsObjections = vote.rules.quorum?.base === "AGAINST";
    if (vote.rules.survey) {
      return "SURVEY_DONE";
    }
    if (quorumCountsObjections === checks.quorum.holds) {
      return quorumCountsObjections ? "DEFEATED" : "NO_QUORUM";
    }
    if (checks.veto?.holds) {
      return "VETOED";
    }
    if ((inFavour.numerator > 0n && isApproved(checks)) || lot === 1) {
      return "SUCCEEDED";
    }
    return isTied && isAtThreshold && isLeftAsTie(vote) ? "TIED" : "DEFEATED";
  };
  const verdict = outcome();
  return {
    ...checks,
    outcome: verdict,
    winners: verdict === "SUCCEEDED" ? [1] : [],
    tied: isTied ? [1, 2] : [],
    ...(lot && { drawn: lot }),
  };
}

/** Decides an optimistic vote, which passes unless enough weight is against. */
export function decideOptimistic(vote: CountInput, scores: readonly Ratio[], cast: CastTotals): Decision {
  const quorum = checkQuorum(vote, measuresOfBasic(scores, cast));
  const outcome = vote.rules.survey ? "SURVEY_DONE" : quorum.holds ? "DEFEATED" : "SUCCEEDED";
  return { quorum, outcome, winners: outcome === "SUCCEEDED" ? [1] : [], tied: [] };
}

/** The leader wins. A tie for the lead may be decided by lot. */
export function decideSingleWinner(
  vote: CountInput,
  scores: readonly Ratio[],
  leaders: readonly number[],
  cast: CastTotals,
  draw: Draw,
): Decision {
  const checks = checkThresholds(vote, measuresOfLeader(scores[(leaders[0] ?? 0) - 1] ?? Ratio.ZERO, cast));
  const [lot] = drawLots(vote, leaders, 1, draw);
  const leader = leaders.length === 1 ? leaders[0] : lot;
  const none = noneOption(vote.rules, scores.length);
  const outcome = (): ResultDocument["outcome"] => {
    if (vote.rules.survey) {
      return "SURVEY_DONE";
    }
    if (!checks.quorum.holds) {
      return "NO_QUORUM";
    }
    if (leaders.length > 1 && leader === undefined) {
      return isLeftAsTie(vote) ? "TIED" : "DEFEATED";
    }
    return leader !== undefined && leader !== none && isApproved(checks) ? "SUCCEEDED" : "DEFEATED";
  };
  const verdict = outcome();
  return {
    ...checks,
    outcome: verdict,
    winners: verdict === "SUCCEEDED" && leader ? [leader] : [],
    tied: leaders.length > 1 ? [...leaders] : [],
    ...(lot && { drawn: lot }),
  };
}

/** Decides a vote with several winners. `chosen.tied` are the options tied for the last `chosen.open` places. */
export function decideMultiWinner(
  vote: CountInput,
  chosen: { winners: readonly number[]; tied: readonly number[]; open: number },
  cast: CastTotals,
  draw: Draw,
): Decision {
  const quorum = checkQuorum(vote, measuresOfLeader(Ratio.ZERO, cast));
  const lots = drawLots(vote, chosen.tied, chosen.open, draw);
  const winners = [...chosen.winners, ...lots];
  const outcome = (): ResultDocument["outcome"] => {
    if (vote.rules.survey) {
      return "SURVEY_DONE";
    }
    if (!quorum.holds) {
      return "NO_QUORUM";
    }
    return winners.length > 0 ? "SUCCEEDED" : chosen.tied.length > 0 && isLeftAsTie(vote) ? "TIED" : "DEFEATED";
  };
  const verdict = outcome();
  return {
    quorum,
    outcome: verdict,
    winners: verdict === "SUCCEEDED" ? winners : [],
    tied: [...chosen.tied],
    ...(lots[0] && { drawn: lots[0] }),
  };
}

/** The options with the highest score; none if no score is above zero. */
export function leadersOf(scores: readonly Ratio[]): number[] {
  const best = maxRatio(scores);
  return best.numerator === 0n ? [] : scores.flatMap((score, i) => (score.equals(best) ? [i + 1] : []));
}

function measuresOfBasic(scores: readonly Ratio[], cast: CastTotals, blank = 0n): Measures {
  const [inFavour, against, abstaining, vetoing] = [0, 1, 2, 3].map((i) => scores[i] ?? Ratio.ZERO) as FourScores;
  return { inFavour, against: against.plus(vetoing), abstaining: abstaining.plus(Ratio.of(blank)), vetoing, ...cast };
}
type FourScores = [Ratio, Ratio, Ratio, Ratio];

export function measuresOfLeader(best: Ratio, cast: CastTotals): Measures {
  const against = Ratio.of(cast.weight).minus(best);
  return { inFavour: best, against, vetoing: Ratio.ZERO, abstaining: Ratio.ZERO, ...cast };
}
