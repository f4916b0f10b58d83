import { expect, it } from "vitest";
import { byOutcome, type Change } from "../../src/pages/space-settings/list-import/list-changes";

const row = (person: string, ...changes: Change[]) => ({ number: 1, person, changes });

it("less weight and a lower role are losses, in both kinds of lists", () => {
  const { losing, changed, added } = byOutcome([
    row("less", { field: "weight", before: "100", after: "99" }),
    row("lower", { field: "weight", before: "1", after: "4" }, { field: "role", before: "ADMIN", after: "MEMBER" }),
    row("more", { field: "weight", before: "9", after: "10" }),
    row("moved", { field: "postalAddress", before: "Ring 2", after: "Ring 1" }),
    { number: 2, person: "none", weight: "0", weightBefore: "3" },
    { number: 3, person: "new", weight: "3" },
  ]);

  expect([losing, changed, added].map((rows) => rows.map(({ person }) => person))).toEqual([
    ["less", "lower", "none"],
    ["more", "moved"],
    ["new"],
  ]);
});
