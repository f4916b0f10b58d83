// States the majority and the quorum of a vote in a few words.
import type { Schemas } from "../../../api/types";
import { isElection } from "../../../count/model";
import { wholeThreshold } from "../../../count/whole-threshold";
import { messages } from "../../../i18n/messages";
import { formatWeight, type WeightScale } from "../../../i18n/weights";
import type { Rules } from "../../../rules/presets";
import { countsPeople, isMajority, peoplePhrase, sharePhrase, weightPhrase } from "../../../rules/voting-sentences";

const text = messages<typeof import("../../../i18n/proposal.en.json")>("proposal");
const rulesText = messages<typeof import("../../../i18n/rules.en.json")>("rules");

/** The quorum in a tally or result. `right` is the required amount times the rule's and `measured`'s denominators. */
export type CountedQuorum = Pick<Schemas["Bar"], "measured" | "right" | "reached">;

type Totals = Pick<Schemas["Electorate"], "voters" | "proxies" | "totalWeight">;

export function majorityText(rules: Rules, system: string): string {
  const { approval, survey } = rules;
  if (survey) {
    return text("fact.survey");
  }
  if (
    approval &&
    system !== "optimistic" &&
    !(system === "basic" && approval.base === "FOR_AGAINST" && isMajority(approval))
  ) {
    return text(`fact.majority.${approval.base}`, { share: sharePhrase(approval) });
  }
  if (system === "basic") {
    return text("fact.simple");
  }
  const isByVotes = isElection(system, rules) || ["single-choice", "approval", "weighted"].includes(system);
  return isByVotes ? text("fact.most") : (rulesText.find(`system.${system}`) ?? system);
}

/** States the quorum as a number once the tally or the electorate is known, and as a share until then. */
export function quorumText(
  rules: Rules,
  ofSpace: WeightScale,
  counted?: CountedQuorum,
  totals?: Totals | null,
  voterUnit: "members" | "addresses" = "members",
): string {
  const { quorum } = rules;
  if (!quorum || ((quorum.amount ?? quorum.numerator) === "0" && quorum.comparison === "GE")) {
    return text("fact.none");
  }
  const scale = rules.oneMemberOneVote ? { weightDecimals: ofSpace.weightDecimals } : ofSpace;
  const isOfPeople = countsPeople(quorum);
  const needed = neededFor(quorum, counted, totals);
  if (needed === null) {
    return withSide(quorum.base, isOfPeople ? peoplePhrase(quorum) : weightPhrase(quorum, scale));
  }
  const number = formatWeight(needed, isOfPeople ? {} : scale);
  const unit = isOfPeople ? voterUnit : "votes";
  const count = isOfPeople ? Number(needed) : Number(needed) / 10 ** (scale.weightDecimals ?? 0);
  const amountText = !isOfPeople && scale.weightUnit ? number : text(`fact.quorum.${unit}`, { count, number });
  const quorumNeeded = withSide(
    quorum.base,
    quorum.comparison === "GT" ? rulesText("share.GT", { much: amountText }) : amountText,
  );
  return counted ? text(counted.reached ? "fact.reached" : "fact.missed", { quorum: quorumNeeded }) : quorumNeeded;
}

function withSide(base: string, much: string): string {
  return text.find(`fact.quorum.${base}`, { much }) ?? much;
}

function neededFor(rule: NonNullable<Rules["quorum"]>, counted?: CountedQuorum, totals?: Totals | null): bigint | null {
  const { amount, numerator = "0", denominator = "1", comparison } = rule;
  if (amount !== undefined) {
    return BigInt(amount);
  }
  if (counted) {
    const scale = BigInt(denominator) * BigInt(counted.measured.split("/")[1] ?? 1);
    return wholeThreshold(BigInt(counted.right), scale, comparison);
  }
  if (totals?.totalWeight == null) {
    return null;
  }
  const all = countsPeople(rule) ? (totals.voters ?? 0) - (totals.proxies ?? 0) : totals.totalWeight;
  return wholeThreshold(BigInt(all) * BigInt(numerator), BigInt(denominator), comparison);
}
