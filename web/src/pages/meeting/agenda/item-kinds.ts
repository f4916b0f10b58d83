// The kinds of agenda item: a heading (no vote), yes/no with one of three majorities, election, or other.

import type { Schemas } from "../../../api/types";
import { withKind } from "../../write/draft/draft-values";
import { effectiveRules, type Rules } from "../../write/draft-rules";
import type { ItemValues } from "./item-values";

export const ITEM_KINDS = ["heading", "basic", "two-thirds", "three-quarters", "election", "other"] as const;

export type ItemKind = (typeof ITEM_KINDS)[number];

type Approval = NonNullable<Rules["approval"]>;
type Settings = Schemas["SpaceSettings"];

const HALF: Approval = { base: "FOR_AGAINST", comparison: "GT", numerator: "1", denominator: "2" };
const MAJORITY_BY_KIND: Partial<Record<ItemKind, Approval>> = {
  basic: HALF,
  "two-thirds": { ...HALF, comparison: "GE", numerator: "2", denominator: "3" },
  "three-quarters": { ...HALF, comparison: "GE", numerator: "3", denominator: "4" },
};

const kindOfShare = ({ comparison, numerator, denominator }: Approval) =>
  ITEM_KINDS.find((kind) => {
    const share = MAJORITY_BY_KIND[kind];
    return share?.comparison === comparison && share.numerator === numerator && share.denominator === denominator;
  });

const usualApproval = (settings: Settings) => effectiveRules(null, settings).approval ?? HALF;

/** The item's required majority. Without its own, yes/no uses the space's default and other systems use half. */
export function approvalOf({ system, rules }: ItemValues, settings: Settings): Approval {
  return rules.approval ?? (system === "basic" ? usualApproval(settings) : HALF);
}

/** The item's entry in the menu of kinds, or null if it has a custom majority that the menu does not offer. */
export function kindOf(item: ItemValues, settings: Settings): ItemKind | null {
  if (item.isHeading || item.system !== "basic") {
    return item.isHeading ? "heading" : item.system === "election" ? "election" : "other";
  }
  const approval = approvalOf(item, settings);
  const isUsual =
    approval.numerator === usualApproval(settings).numerator &&
    approval.denominator === usualApproval(settings).denominator;
  return kindOfShare(approval) ?? (isUsual ? "basic" : null);
}

/** Changes the item's kind. A heading keeps its vote settings, in case it becomes a vote again. */
export function withItemKind(item: ItemValues, kind: ItemKind, settings: Settings): ItemValues {
  if (kind === "heading") {
    return { ...item, isHeading: true };
  }
  const share = MAJORITY_BY_KIND[kind];
  const isOther = item.system !== "basic" && item.system !== "election";
  const system = share ? "basic" : kind === "election" ? kind : isOther ? item.system : "single-choice";
  const next = { ...(system === item.system ? item : withSystem(item, system, settings)), isHeading: false };
  if (!share) {
    return next;
  }
  const usual = usualApproval(settings);
  const { approval: { base } = usual, ...rules } = next.rules;
  const approval = { ...((kindOfShare(usual) ?? "basic") === kind ? usual : share), base };
  const isUsual = (kindOfShare(usual) ?? "basic") === kind && base === usual.base;
  return { ...next, rules: isUsual ? rules : { ...rules, approval } };
}

/** Changes the item's voting system. Unlike a standalone vote, it keeps its title and attendance quorum. */
export function withSystem(item: ItemValues, system: ItemValues["system"], settings: Settings): ItemValues {
  const next = withKind(item, system, settings);
  const { quorum } = item.rules;
  const keepsQuorum = quorum?.base.startsWith("PRESENT") && system !== "optimistic";
  return { ...next, title: item.title, rules: { ...next.rules, ...(keepsQuorum && quorum && { quorum }) } };
}
