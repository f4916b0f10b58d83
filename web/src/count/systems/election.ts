import { type CastTotals, type Decision, decideMultiWinner } from "../decide";
import { type CountInput, candidatesOf, noneOption, optionsOf, type ResultDocument, weightOf } from "../model";
import { Ratio } from "../ratio";
import { checkThresholds, isApproved } from "../thresholds";
import type { Draw } from "../tie-breaker";

/** Fills seats with the candidates who have the most votes, among those who reach the thresholds. */
export function fillSeats(
  vote: CountInput,
  scores: readonly Ratio[],
  cast: CastTotals,
  draw: Draw,
): Decision & Pick<ResultDocument, "election"> {
  const seats = Number(vote.rules.method?.seats);
  const blank =
    vote.sums?.blank ??
    vote.groups.reduce((all, group) => all + (optionsOf(group.choice).length === 0 ? weightOf(group) : 0n), 0n);
  const votes = (candidate: number) => scores[candidate - 1] ?? Ratio.ZERO;
  const votesForNone = votes(noneOption(vote.rules, scores.length) ?? 0);
  const hasSupport = (candidate: number) => votes(candidate).compare(votesForNone) > 0;
  const hasEnough = (candidate: number) => {
    const inFavour = votes(candidate);
    const against = Ratio.of(cast.weight - blank).minus(inFavour);
    const measures = { inFavour, against, vetoing: Ratio.ZERO, abstaining: Ratio.of(blank), ...cast };
    return hasSupport(candidate) && isApproved(checkThresholds(vote, measures));
  };
  const candidates = candidatesOf(vote.rules, scores.length).filter((one) => !vote.eligible.withdrawn?.includes(one));
  const ranked = candidates.filter(hasEnough).sort((one, other) => votes(other).compare(votes(one)));
  const votesOfFirstLoser = votes(ranked[seats] ?? 0);
  const winners = ranked.filter((one) => votes(one).compare(votesOfFirstLoser) > 0);
  const tied = winners.length < seats ? ranked.filter((one) => votes(one).equals(votesOfFirstLoser)) : [];
  const decision = decideMultiWinner(vote, { winners, tied, open: seats - winners.length }, cast, draw);
  const tooFew = candidates.filter((one) => !hasEnough(one));
  const hasSecondRound = vote.rules.method?.secondRound && decision.quorum.holds && !vote.rules.survey;
  const secondRound = hasSecondRound ? bestOf(tooFew.filter(hasSupport), seats - ranked.length, votes) : [];
  return {
    ...decision,
    election: { seats, blank: String(blank), tooFew, ...(secondRound.length > 0 && { secondRound }) },
  };
}

/** The second round's candidates: the best two per open seat, plus ties. Empty if there is a seat for each. */
function bestOf(candidates: readonly number[], open: number, votes: (candidate: number) => Ratio): number[] {
  const ahead = (one: number) => candidates.filter((other) => votes(other).compare(votes(one)) > 0).length;
  return candidates.length > open ? candidates.filter((one) => ahead(one) < 2 * open) : [];
}
