import { type CastTotals, type Decision, decideMultiWinner } from "../decide";
import { type CountInput, optionNumbers, optionsOf, type ResultDocument, weightOf } from "../model";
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
  const hasEnough = (candidate: number) => {
    const inFavour = votes(candidate);
    const against = Ratio.of(cast.weight - blank).minus(inFavour);
    const measures = { inFavour, against, vetoing: Ratio.ZERO, abstaining: Ratio.of(blank), ...cast };
    return inFavour.numerator > 0n && isApproved(checkThresholds(vote, measures));
  };
  const candidates = optionNumbers(scores.length);
  const ranked = candidates.filter(hasEnough).sort((one, other) => votes(other).compare(votes(one)));
  const ofFirstWithout = votes(ranked[seats] ?? 0);
  const winners = ranked.filter((one) => votes(one).compare(ofFirstWithout) > 0);
  const tied = winners.length < seats ? ranked.filter((one) => votes(one).equals(ofFirstWithout)) : [];
  return {
    ...decideMultiWinner(vote, { winners, tied, open: seats - winners.length }, cast, draw),
    election: { seats, blank: String(blank), tooFew: candidates.filter((one) => !hasEnough(one)) },
  };
}
