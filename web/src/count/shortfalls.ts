import { noneOption, type ResultDocument, type Rules } from "./model";
import { Ratio } from "./ratio";
import { checkThresholds } from "./thresholds";

export interface Shortfall {
  rule: "NO_VOTE" | "DEFAULT_OPTION" | "MAJORITY" | "MINIMUM";
  options: number[];
}

/** The thresholds that options of an election or a budget have missed, like the steps of the API's explanation. */
export function shortfalls(
  rules: Rules,
  { scores, cast, eligible, election, spending = [] }: ResultDocument,
): Shortfall[] {
  const tooFew =
    election?.tooFew ?? spending.filter(({ answer }) => answer === "NOT_APPROVED").map(({ choice }) => choice);
  const votes = (option: number) => BigInt(scores[option - 1]?.score ?? 0);
  const [weight, blank] = [BigInt(cast.weight), BigInt(election?.blank ?? 0)];
  const checks = (option: number) =>
    checkThresholds(
      { rules, eligible },
      {
        inFavour: Ratio.of(votes(option)),
        against: Ratio.of(weight - blank - votes(option)),
        vetoing: Ratio.ZERO,
        abstaining: Ratio.of(blank),
        weight,
        ballots: BigInt(cast.ballots),
      },
    );
  const votesForNone = votes(noneOption(rules, scores.length) ?? 0);
  const voted = tooFew.filter((one) => votes(one) > 0n);
  const all: Shortfall[] = [
    { rule: "MAJORITY", options: voted.filter((one) => checks(one).approval?.holds === false) },
    { rule: "MINIMUM", options: voted.filter((one) => checks(one).minimumApproval?.holds === false) },
    {
      rule: votesForNone > 0n ? "DEFAULT_OPTION" : "NO_VOTE",
      options: tooFew.filter((one) => votes(one) <= votesForNone),
    },
  ];
  return all.filter(({ options }) => options.length > 0);
}
