// Builds the request that would save a meeting unchanged. Forms and buttons then change single fields.

import type { Schemas } from "../../../api/types";
import { rescaled } from "../../write/draft/rescaled";
import { effectiveRules, hasOptions, type Rules } from "../../write/draft-rules";
import { isSameJson } from "../agenda/edited-fields";
import type { ItemRequest, SpaceFacts } from "../agenda/item-values";
import type { Item, Meeting } from "../core/types";

export type Plan = Schemas["MeetingRequest"];

export const NO_QUORUM = { base: "CAST", comparison: "GE", amount: "0" } as const;

/** For a draft, converts weights to the space's current decimals. A sent notice keeps its own decimals. */
export function storedPlan(meeting: Meeting, { space, settings }: Pick<SpaceFacts, "space" | "settings">): Plan {
  const { quorum, ...details } = meeting.details;
  const isDraft = meeting.state === "DRAFT";
  const defaults = effectiveRules(null, settings);
  const usual = quorum ?? ((isDraft && defaults.quorum) || NO_QUORUM);
  const plan = {
    ...details,
    ...(quorum && { quorum }),
    officers: meeting.officers,
    items: meeting.items.map((item) => storedItem(item, usual, defaults)),
  };
  return isDraft ? rescaled(plan, meeting, space) : plan;
}

function storedItem(
  { id, number, text, voting, excluded }: Item,
  usual: Rules["quorum"],
  defaults: Rules,
): ItemRequest {
  const { title, body, choices } = text;
  if (voting === null) {
    return { id, number, title, body, heading: true };
  }
  const { system } = voting;
  const rules = voting.rules?.system ? ruleOverrides(voting.rules, usual, defaults) : (voting.rules ?? {});
  return { id, number, title, body, system, ...(hasOptions(system) && { choices }), rules, excluded };
}

/**
 * Turns an item's complete rules back into overrides. Drops a quorum equal to the meeting's, so that it follows later
 * changes, and adds `false` for options that the space's defaults would switch on.
 */
function ruleOverrides({ quorum, ...rules }: Rules, usual: Rules["quorum"], defaults: Rules): Rules {
  return {
    ...(defaults.oneMemberOneVote && { oneMemberOneVote: false }),
    ...(defaults.survey && { survey: false }),
    ...rules,
    ...(quorum && !isSameJson(quorum, usual) && { quorum }),
  };
}

/** Moves the plan to a new start, and keeps its duration. */
export function postponed(plan: Plan, startsAt: string): Plan {
  const length = Date.parse(plan.endsAt ?? "") - Date.parse(plan.startsAt ?? "");
  return { ...plan, startsAt, endsAt: new Date(Date.parse(startsAt) + length).toISOString() };
}
