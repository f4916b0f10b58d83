// Describes a vote's turnout: out of all voters or, at a live meeting ("hall"), out of those present or represented.
import type { Schemas } from "../api/types";
import type { ResultDocument } from "../count/model";
import { messages } from "../i18n/messages";
import { formatAmount, formatWeight, unitWeight } from "../i18n/weights";
import { resultKindOf } from "./result-kinds";
import type { TallyViewModel } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

export interface Turnout {
  sentence: string;
  /** Further numbers, which a meeting's projector screen leaves out. */
  details: string;
}

/** Marks a vote of an in-person meeting. In a postal vote, only those who voted count as present. */
export interface InHall {
  /** How many members voted in person or by proxy. The result alone does not always give this number. */
  voted?: number | undefined;
}

export function describeTurnout(
  result: ResultDocument,
  model: TallyViewModel,
  paper?: Schemas["PaperCount"] | null,
  hall?: InHall,
): Turnout {
  const { voters, weight: all, present, represented = "0" } = result.eligible;
  const weighed = (people: number | string, weight: string) => ({
    people: BigInt(people),
    weight: formatWeight(weight, model.scale),
  });
  const isInHall = hall !== undefined && present !== undefined;
  const numbers = [
    isInHall ? text("entitled", weighed(voters, all)) : describeOverallTurnout(result, model),
    present && text("present", weighed(present.voters, present.weight)),
    paper && text(`paper.${paper.way}`, weighed(paper.ballots, paper.weight)),
    !present && represented !== "0" && text("represented", { number: BigInt(represented) }),
  ]
    .filter(Boolean)
    .join(" ");
  return isInHall
    ? { sentence: describeHallTurnout(result, model, hall.voted), details: numbers }
    : { sentence: numbers, details: "" };
}

function describeOverallTurnout({ cast, eligible }: ResultDocument, { scale, rules }: TallyViewModel): string {
  const unit = unitWeight(scale);
  const isOneEach =
    BigInt(cast.weight) === BigInt(cast.ballots) * unit &&
    BigInt(eligible.weight) === BigInt(eligible.voters) * unit &&
    !eligible.proxyBallots;
  const values = {
    count: Number(cast.ballots) - Number(eligible.proxyBallots ?? 0),
    voters: BigInt(eligible.voters),
    votes: formatAmount(cast.weight, scale),
    all: formatWeight(eligible.weight, scale),
  };
  const key = isOneEach ? "turnout.plain" : scale.weightUnit ? "turnout.unit" : "turnout";
  return text.find(`turnout.${resultKindOf(rules).wording}`, values) ?? text(key, values);
}

/** The turnout among those present, including represented members. Uses weights if the headcount is unknown. */
function describeHallTurnout(
  { cast, eligible }: ResultDocument,
  { scale, rules }: TallyViewModel,
  known?: number,
): string {
  const { voters = "0", weight = "0" } = eligible.present ?? {};
  const isOneEach = rules.oneMemberOneVote || (!scale.weightDecimals && weight === voters);
  const voted = cast.weight === weight ? voters : isOneEach ? BigInt(cast.weight) / unitWeight(scale) : known;
  return voted === undefined
    ? text("turnout.hall.weight", { votes: formatAmount(cast.weight, scale), all: formatWeight(weight, scale) })
    : text("turnout.hall", { voted: BigInt(voted), of: BigInt(voters) });
}
