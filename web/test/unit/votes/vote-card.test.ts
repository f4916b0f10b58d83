import { expect, it } from "vitest";
import type { CardTally } from "../../../src/components/list/vote-card-tally";
import { CardStateBadge } from "../../../src/components/list/vote-card-view";
import { shownState } from "../../../src/components/text/badge";

it.each([
  ["DEFEATED", 3, "rejected"],
  ["DEFEATED", 0, "closed"],
  ["DEFEATED", null, "closed"],
  ["SUCCEEDED", 0, "accepted"],
] as const)("a card shows %s with %s ballots as %s", (state, ballots, shown) => {
  const summary = ballots === null ? null : { voted: false, hidden: false, standing: { ballots } as CardTally };

  const { props } = CardStateBadge({ id: "", title: "", endsAt: "", system: "basic", state, summary });

  expect(shownState(props.state, props.system)).toBe(shown);
});
