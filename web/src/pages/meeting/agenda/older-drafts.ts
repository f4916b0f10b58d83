// An agenda item as older releases saved it in the browser's form draft. `upgradedItem` converts it.

import type { Schemas } from "../../../api/types";
import { type ItemKind, withItemKind } from "./item-kinds";
import { type ItemRequest, type ItemValues, itemValuesOf, newItem, type SpaceFacts } from "./item-values";

interface OlderItem {
  title: string;
  body: string;
  kind: ItemKind | "kept";
  secret: boolean;
  ofPresent: boolean;
  candidates: string;
  seats: string;
  needsMajority: boolean;
  kept?: Pick<ItemRequest, "system" | "choices" | "rules">;
}

const HALF: Schemas["ApprovalRule"] = { base: "FOR_AGAINST", comparison: "GT", numerator: "1", denominator: "2" };

export function upgradedItem(item: ItemValues | OlderItem, facts: SpaceFacts): ItemValues {
  if (!("kind" in item)) {
    return item;
  }
  const { title, body, kind, secret, ofPresent, candidates, seats, needsMajority, kept } = item;
  if (kind === "kept") {
    return itemValuesOf({ title, body, ...kept }, facts);
  }
  const next = withItemKind(newItem(title), kind, facts.settings);
  const approval = { ...(next.rules.approval ?? HALF), base: "PRESENT_WEIGHT" as const };
  return {
    ...next,
    ...{ body, secret, seats, isEdited: true },
    choices: candidates.split("\n"),
    switches: needsMajority ? [...next.switches, "majority"] : next.switches,
    rules: { ...next.rules, ...(ofPresent && { approval }) },
  };
}
