// Groups the rows of a member import's preview: people who lose weight or a role, other changes, and new people.
import type { Schemas } from "../../../api/types";
import { isAtLeast, type Role } from "../../../rules/roles";

type Row = Schemas["ListRow"];
export type Change = Schemas["ListChange"];

/** What changes for a member or an invitee. A new person has no changes. */
export function changesOf({ changes, weight, weightBefore }: Row): Change[] | undefined {
  return changes ?? (weight && weightBefore ? [{ field: "weight", before: weightBefore, after: weight }] : undefined);
}

function isLoss({ field, before, after }: Change): boolean {
  return field === "weight"
    ? BigInt(after) < BigInt(before)
    : field === "role" && !isAtLeast(after as Role, before as Role);
}

export function byOutcome(rows: Row[]): Record<"losing" | "changed" | "added", Row[]> {
  const known = rows.filter((row) => changesOf(row));
  return {
    losing: known.filter((row) => changesOf(row)?.some(isLoss)),
    changed: known.filter((row) => !changesOf(row)?.some(isLoss)),
    added: rows.filter((row) => !changesOf(row)),
  };
}
