// Compares a corrected plan with the notice that was sent.

import { isSameJson } from "../../agenda/edited-fields";
import type { ItemRequest } from "../../agenda/item-values";
import { DEFAULT_DURATION_MS } from "../plan-facts";
import type { Plan } from "../stored-plan";

const DETAILS = [
  "title",
  "form",
  "startsAt",
  "endsAt",
  "place",
  "joining",
  "convener",
  "message",
  "quorum",
  "proxyLimit",
  "paper",
] as const;

export type Detail = (typeof DETAILS)[number];

export interface PlanChanges {
  details: Detail[];
  /** An added item has no `before`, and a removed one no `after`. */
  items: { before: ItemRequest | undefined; after: ItemRequest | undefined }[];
  isReordered: boolean;
  hasOtherOfficers: boolean;
}

export function planChangesOf(before: Plan, after: Plan): PlanChanges {
  const lengthOf = ({ startsAt, endsAt }: Plan) =>
    endsAt ? Date.parse(endsAt) - Date.parse(startsAt ?? "") : DEFAULT_DURATION_MS;
  // Compares durations, so an end that moves with the start does not count as a change.
  const compared = (plan: Plan, name: Detail) =>
    name === "endsAt" ? lengthOf(plan) : name === "startsAt" ? Date.parse(plan.startsAt ?? "") : plan[name];
  const within = ({ items }: Plan, item: ItemRequest) => items.find(({ id }) => id !== undefined && id === item.id);
  const orderOf = ({ items }: Plan, other: Plan) => items.flatMap((item) => within(other, item)?.id ?? []);
  return {
    details: DETAILS.filter((name) => !isSameJson(compared(before, name), compared(after, name))),
    items: [
      ...after.items.map((item) => ({ before: within(before, item), after: item })),
      ...before.items.filter((item) => !within(after, item)).map((item) => ({ before: item, after: undefined })),
    ].filter((pair) => !isSameJson(pair.before, pair.after)),
    isReordered: !isSameJson(orderOf(before, after), orderOf(after, before)),
    hasOtherOfficers: !isSameJson(before.officers, after.officers),
  };
}

/** Whether the changes affect the notice, so that members get a mail. A change of officers does not. */
export const changesNotice = ({ details, items, isReordered }: PlanChanges) =>
  details.length > 0 || items.length > 0 || isReordered;
