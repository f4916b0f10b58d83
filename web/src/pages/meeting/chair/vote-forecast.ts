// Predicts voters and quorum for a vote that opens now, from the member list, the check-ins and the exclusions.

import type { Schemas } from "../../../api/types";
import type { Rules } from "../../../count/model";
import { unitWeight, type WeightScale } from "../../../i18n/weights";

type Measure = Schemas["QuorumNeed"]["measure"];

export interface VoteForecast {
  /** The members who can vote, in person or by proxy. */
  voters: number;
  /** The weight that is present or represented, and the part of it that the exclusions take away. */
  weight: bigint;
  lostWeight: bigint;
  /** The proxies that do not count, because their holder is excluded. */
  lostProxies: { memberId: string; holderId: string }[];
  /** How far the vote would miss its quorum even if all `voters` vote; null if it can reach it. */
  shortfall: { measure: Measure; has: bigint; least: bigint } | null;
  hasUnequalWeights: boolean;
}

interface MeetingAttendance {
  people: readonly { id: string; weight: string }[];
  desk: Pick<Schemas["Desk"], "present" | "proxies">;
  scale: WeightScale;
}

export function forecastVote(
  { people, desk, scale }: MeetingAttendance,
  rules: Rules,
  excluded: readonly string[],
): VoteForecast {
  const [barred, present] = [new Set(excluded), new Set(desk.present)];
  const holders = new Map(desk.proxies.flatMap((one) => (one.confirmed ? [[one.memberId, one.holderId]] : [])));
  const members = people
    .filter(({ weight }) => BigInt(weight) > 0n)
    .map(({ id, weight }) => ({
      id,
      weight: rules.oneMemberOneVote ? unitWeight(scale) : BigInt(weight),
      casterId: present.has(id) ? id : (holders.get(id) ?? id),
    }));
  const sum = (some: typeof members) => some.reduce((all, { weight }) => all + weight, 0n);
  const attending = members.filter(({ casterId }) => present.has(casterId));
  const electorate = members.filter(({ id }) => !barred.has(id));
  const voting = attending.filter(({ id, casterId }) => !barred.has(id) && !barred.has(casterId));
  const counts: Record<Measure, [has: bigint, whole: bigint]> = {
    PEOPLE: [BigInt(voting.length), BigInt(electorate.length)],
    IN_PERSON: [BigInt(voting.filter(({ id }) => present.has(id)).length), BigInt(electorate.length)],
    WEIGHT: [sum(voting), sum(electorate)],
  };
  return {
    voters: voting.length,
    weight: sum(attending),
    lostWeight: sum(attending) - sum(voting),
    lostProxies: attending
      .filter(({ id, casterId }) => !barred.has(id) && barred.has(casterId))
      .map(({ id, casterId }) => ({ memberId: id, holderId: casterId })),
    shortfall: shortfallOf(rules, counts),
    hasUnequalWeights: new Set(electorate.map(({ weight }) => weight)).size > 1,
  };
}

function shortfallOf({ quorum }: Rules, counts: Record<Measure, [bigint, bigint]>): VoteForecast["shortfall"] {
  if (!quorum || quorum.base === "AGAINST") {
    return null;
  }
  const { base, comparison, amount, numerator = "0", denominator = "1" } = quorum;
  const countsPeople = base === "PRESENT" || base === "PRESENT_OR_REPRESENTED";
  const measure = countsPeople ? "PEOPLE" : base === "TURNOUT" ? "IN_PERSON" : "WEIGHT";
  const [has, whole] = counts[measure];
  const [neededNumerator, neededDenominator] = amount
    ? [BigInt(amount), 1n]
    : [whole * BigInt(numerator), BigInt(denominator)];
  const least =
    (neededNumerator + (comparison === "GT" ? neededDenominator : neededDenominator - 1n)) / neededDenominator;
  return has < least ? { measure, has, least } : null;
}
