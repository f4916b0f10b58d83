import type { CountInput, ResultDocument } from "./model";
import { type PairwiseMatrix, preference } from "./systems/pairwise";

/**
 * Finds the options of a Schulze vote that miss their quorum or majority against the default option ("none of the
 * others"). They are dropped before the winner is determined.
 */
export function droppedOptions(
  { rules, eligible }: CountInput,
  pairs: PairwiseMatrix,
): NonNullable<ResultDocument["dropped"]> {
  const rule = rules.defaultOption;
  if (!rule || (!rule.quorum && !rule.majorities?.length)) {
    return [];
  }
  const defaultChoice = rule.option ?? pairs.length;
  const { amount, roots } = rule.quorum ?? {};
  const hasQuorum = (weight: bigint) =>
    (amount === undefined || weight >= BigInt(amount)) &&
    // Squares are compared, so that no root is rounded.
    (roots === undefined ||
      (weight * BigInt(roots.denominator)) ** 2n >= BigInt(roots.numerator) ** 2n * BigInt(eligible.weight));
  return pairs.flatMap((_, i): NonNullable<ResultDocument["dropped"]> => {
    const choice = i + 1;
    const [weightFor, weightAgainst] = [
      preference(pairs, i, defaultChoice - 1),
      preference(pairs, defaultChoice - 1, i),
    ];
    const majority = rule.majorities?.find(({ option }) => option === choice);
    const hasMajority =
      weightFor * BigInt(majority?.denominator ?? 1) > weightAgainst * BigInt(majority?.numerator ?? 1);
    if (choice === defaultChoice || (hasQuorum(weightFor) && hasMajority)) {
      return [];
    }
    return [{ choice, by: hasQuorum(weightFor) ? "MAJORITY" : "QUORUM" }];
  });
}
