// Converts between an item of the agenda and the values of its fields.

import { type FieldProblem, Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { canonicalJson } from "../../../crypto/canonical-json";
import type { Rules } from "../../../rules/presets";
import { effectiveRules, withSecrecy } from "../../write/draft-rules";
import { proposeRules } from "../../write/publish/electorate-rules";
import { rethrowTranslated, TEXT_LIMITS, validateLength } from "../../write/validation";
import {
  choicesOf,
  systemOf,
  type VoteValues,
  validateVote,
  voteValuesOf,
  withMethod,
} from "../../write/vote/vote-values";
import type { Item } from "../core/types";
import { indexIn } from "../register/officer-input";

export const ITEM_KINDS = ["basic", "two-thirds", "three-quarters", "election", "heading"] as const;

type ItemRequest = Schemas["MeetingItemRequest"];

export interface ItemValues {
  title: string;
  body: string;
  kind: (typeof ITEM_KINDS)[number] | "kept";
  secret: boolean;
  /** Whether the majority is of all who are present or represented. */
  ofPresent: boolean;
  /** One on each line. */
  candidates: string;
  seats: string;
  needsMajority: boolean;
  /** The voting of a draft that a program wrote with more than these fields offer. */
  kept?: Pick<ItemRequest, "system" | "choices" | "rules">;
}

/** The facts about a space that an item's rules depend on. */
export interface SpaceFacts {
  settings: Schemas["SpaceSettings"];
  size: Schemas["ElectorateSize"] | null;
}

const HALF = { base: "FOR_AGAINST", comparison: "GT", numerator: "1", denominator: "2" } as const;
const SHARES: Partial<Record<ItemValues["kind"], Rules["approval"]>> = {
  "two-thirds": { ...HALF, comparison: "GE", numerator: "2", denominator: "3" },
  "three-quarters": { ...HALF, comparison: "GE", numerator: "3", denominator: "4" },
};

export function newItem(title: string): ItemValues {
  return {
    title,
    body: "",
    kind: "basic",
    secret: false,
    ofPresent: false,
    candidates: "",
    seats: "1",
    needsMajority: false,
  };
}

/** An election starts secret, as in the form of a single vote. */
export function withItemKind(item: ItemValues, kind: ItemValues["kind"]): ItemValues {
  return { ...item, kind, secret: kind === "election" || (item.secret && item.kind !== "election") };
}

function voteOf({ kind, secret, candidates, seats, needsMajority }: ItemValues): VoteValues {
  const usual = voteValuesOf({ system: "basic", choices: [], rules: null, body: "" });
  const choices = candidates.split("\n").flatMap((line) => line.replace(/^\s*(?:[-–•*]|\d+[.)])\s+/, "").trim() || []);
  const switches = needsMajority ? [...usual.switches, "majority"] : usual.switches;
  return { ...usual, system: kind === "election" ? kind : "basic", secret, choices, seats, switches };
}

export function itemRequest(item: ItemValues, { settings, size }: SpaceFacts): ItemRequest {
  const wording = { title: item.title.trim(), body: item.body.trim() };
  if (item.kind === "heading" || item.kind === "kept") {
    return { ...wording, ...(item.kind === "kept" ? item.kept : { heading: true }) };
  }
  const vote = voteOf(item);
  const elects = item.kind === "election";
  const share = SHARES[item.kind];
  const usual = (!elects && effectiveRules(null, settings).approval) || HALF;
  const approval = item.ofPresent ? { ...(share ?? usual), base: "PRESENT_WEIGHT" as const } : share;
  const rules = withSecrecy(withMethod(approval ? { approval } : {}, vote), item.secret, settings);
  const { leastBallots } = proposeRules({ ...effectiveRules(rules, settings), inviteesEligible: true }, size).rules;
  return {
    ...wording,
    system: systemOf(vote),
    ...(elects && { choices: choicesOf(vote) }),
    rules: { ...rules, ...(leastBallots && { leastBallots }) },
  };
}

export function itemValuesOf({ text: { title, body, choices }, voting }: Item, facts: SpaceFacts): ItemValues {
  if (voting === null) {
    return { ...newItem(title), body, kind: "heading" };
  }
  const { system, rules } = voting;
  const vote = voteValuesOf({ system, rules, choices, body: "" });
  const approval = rules?.approval;
  const elects = vote.system === "election";
  const values: ItemValues = {
    title,
    body,
    kind: elects
      ? "election"
      : (ITEM_KINDS.find((kind) => SHARES[kind]?.denominator === approval?.denominator) ?? "basic"),
    secret: vote.secret,
    ofPresent: approval?.base === "PRESENT_WEIGHT",
    candidates: vote.choices.join("\n").trim(),
    seats: vote.seats,
    needsMajority: elects && approval !== undefined,
  };
  const rebuilt = itemRequest(values, facts);
  const isSame = rebuilt.system === system && canonicalJson(rebuilt.rules ?? {}) === canonicalJson(rules ?? {});
  return isSame ? values : { ...values, kind: "kept", kept: { system, choices, rules } };
}

/** The field that shows an error in this part of an item's request. */
export function itemField(field: string): string {
  return field.replace(/choices\[.*/, "choices").replace(/\brules\b.*/, "system");
}

/** The names of the fields begin with `path`. */
export function validateItem(item: ItemValues, path: string): FieldProblem[] {
  const vote = voteOf(item);
  return [item.body.trim() === "" ? null : validateLength("body", item.body, TEXT_LIMITS.body), ...validateVote(vote)]
    .filter((error) => error !== null)
    .map(({ field, rule, message }) => {
      const candidate = vote.choices[indexIn("choices", field)];
      return { field: path + itemField(field), rule, message: candidate ? `${candidate}: ${message}` : message };
    });
}

/** Rethrows a refusal with its errors at the fields that `fieldOf` names. */
export function rethrowAt(fieldOf: (field: string) => string): (problem: unknown) => never {
  return (problem) => {
    if (!(problem instanceof Problem)) {
      throw problem;
    }
    const fields = problem.fields.map((one) => ({ ...one, field: fieldOf(one.field) }));
    return rethrowTranslated(Object.assign(problem, { fields }));
  };
}
