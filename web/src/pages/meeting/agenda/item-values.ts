// Converts between an agenda item in the API and its form values, which extend those of a standalone vote.

import { type FieldProblem, Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";
import {
  type MotionValues,
  motionOf,
  motionValuesOf,
  ownRulesOf,
  validateMotion,
} from "../../write/draft/draft-values";
import { effectiveRules, type Rules } from "../../write/draft-rules";
import { proposeRules } from "../../write/publish/electorate-rules";
import { rethrowTranslated } from "../../write/validation";
import { applyEditedFields } from "./edited-fields";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

export type ItemRequest = Schemas["MeetingItemRequest"];

export interface ItemValues extends MotionValues {
  isHeading: boolean;
  /** The members who may not vote on it. */
  excluded: string[];
  /** Whether the user has changed any field. Until then, the item's kind is guessed from its title. */
  isEdited: boolean;
  /** The saved item from the server; null for a new one. */
  stored: ItemRequest | null;
}

/** The facts about a space that an item's rules depend on. */
export interface SpaceFacts {
  space: Pick<Schemas["Space"], "id" | "weightDecimals" | "weightUnit">;
  settings: Schemas["SpaceSettings"];
  size: Schemas["ElectorateSize"] | null;
}

/** The facts for the items of a meeting, whose quorum replaces that of the space. */
export function withQuorum(facts: SpaceFacts, quorum: Rules["quorum"]): SpaceFacts {
  const { quorum: _, ...defaults } = effectiveRules(null, facts.settings);
  return { ...facts, settings: { ...facts.settings, defaultRules: { ...defaults, ...(quorum && { quorum }) } } };
}

export function newItem(title: string): ItemValues {
  const motion = motionValuesOf(
    { title, body: "", system: "basic", choices: [], rules: null },
    {} as SpaceFacts["settings"],
  );
  return { ...motion, isHeading: false, excluded: [], isEdited: false, stored: null };
}

export function itemValuesOf(stored: ItemRequest, { settings }: SpaceFacts): ItemValues {
  const { title, body, heading = false, system = "basic", choices = [], rules = null, excluded = [] } = stored;
  const motion = motionValuesOf({ title, body: body ?? "", system, choices, rules }, settings);
  const { oneMemberOneVote = false, leastBallots = "1" } = effectiveRules(rules, settings);
  return {
    ...motion,
    // A stored secret vote keeps these values instead of getting the defaults of a new vote.
    rules: { ...motion.rules, ...(motion.secret && { oneMemberOneVote, leastBallots }) },
    isHeading: heading,
    excluded,
    isEdited: false,
    stored,
  };
}

/** The rules that sending the meeting's notice would freeze, and the number of voters. */
export function itemRules(item: ItemValues, { settings, size }: SpaceFacts): { rules: Rules; voters: number } {
  const chosen = { ...effectiveRules(ownRulesOf(item, settings), settings), inviteesEligible: true };
  const { rules, voters } = proposeRules(chosen, size);
  return { rules: { ...chosen, ...rules }, voters };
}

function buildRequest(item: ItemValues, facts: SpaceFacts): ItemRequest {
  if (item.isHeading) {
    return { title: item.title.trim(), body: item.body.trim(), heading: true };
  }
  const { rules: own, ...motion } = motionOf(item, facts.settings);
  const { secret, leastBallots, oneMemberOneVote } = itemRules(item, facts).rules;
  const rules = {
    ...own,
    ...(secret && leastBallots && { leastBallots }),
    ...(secret && oneMemberOneVote && { oneMemberOneVote }),
  };
  return { ...motion, rules, excluded: item.excluded };
}

/** Builds the item's request. For a stored item, only the edited fields change. */
export function itemRequest(item: ItemValues, facts: SpaceFacts): ItemRequest {
  const edited = buildRequest(item, facts);
  const { stored } = item;
  if (stored === null) {
    return edited;
  }
  const before = itemValuesOf(stored, facts);
  const untouched = buildRequest(before, facts);
  if (before.system !== item.system || before.isHeading !== item.isHeading) {
    return { ...edited, ...(stored.id && { id: stored.id }) };
  }
  const rules = stored.rules && applyEditedFields(stored.rules, untouched.rules ?? {}, edited.rules ?? {});
  return { ...applyEditedFields(stored, untouched, edited), ...(rules && { rules }) };
}

/** Maps a field of an item's request to the form field that shows its error. */
export function itemFormField(field: string): string {
  return field
    .replace(/(?:\brules\b|choices$|number$|\bid$).*/, "kind")
    .replace(/\bsystem$/, "kind")
    .replace(/excluded.*/, "excluded");
}

/** Validates an item, unless it is saved and unedited. `path` is the prefix of the field names in the errors. */
export function validateItem(item: ItemValues, path: string): FieldProblem[] {
  const errors =
    item.stored && !item.isEdited ? [] : validateMotion(item.isHeading ? { ...item, system: "basic" } : item);
  const lacksCandidates = item.system === "election" && item.choices.every((name) => name.trim() === "");
  return errors.flatMap((error) =>
    error
      ? {
          ...error,
          field: path + error.field,
          ...(lacksCandidates && error.field === "choices[0]" && { message: text("flaw.candidate") }),
        }
      : [],
  );
}

/** Returns a catch handler that rethrows an API error with its field names mapped by `fieldOf`. */
export function rethrowWithFormFields(fieldOf: (field: string) => string): (problem: unknown) => never {
  return (problem) => {
    if (!(problem instanceof Problem)) {
      throw problem;
    }
    const fields = problem.fields.map((one) => ({ ...one, field: fieldOf(one.field) }));
    return rethrowTranslated(Object.assign(problem, { fields }));
  };
}
