// Elections that fill seats: their count, and their candidates in the text.
import { expect, it } from "vitest";
import { displayOrderOf, joinProfiles, splitProfiles } from "../../../src/ballots/candidates";
import { countVote } from "../../../src/count/count";
import { withDefaultRules } from "../../../src/count/defaults";

const half = (base) => ({ approval: { base, comparison: "GT", numerator: "1", denominator: "2" } });

// The cases of SeatElectionTest: ten ballots fill two seats.
it.each([
  [{ ties: "DEFEAT" }, 0, [4, 9, 2, 7], "SUCCEEDED [2,4] [] []"],
  [{ ties: "RUNOFF" }, 0, [7, 7, 2, 0], "SUCCEEDED [1,2] [] [4]"],
  [{ ties: "RUNOFF" }, 0, [9, 4, 4, 1], "SUCCEEDED [1] [2,3] []"],
  [{ ties: "DEFEAT" }, 0, [4, 4, 4, 1], "DEFEATED [] [1,2,3] []"],
  [{ ties: "RUNOFF" }, 0, [4, 4, 4, 1], "TIED [] [1,2,3] []"],
  [half("FOR_AGAINST"), 4, [6, 4, 3, 1], "SUCCEEDED [1,2] [] [3,4]"],
  [half("CAST"), 4, [6, 4, 3, 1], "SUCCEEDED [1] [] [2,3,4]"],
  [half("CAST"), 4, [5, 4, 3, 1], "DEFEATED [] [] [1,2,3,4]"],
])("counts %j with %i blanks and %j", async (more, blank, votes, expected) => {
  const { outcome, winners, tied, election } = await countVote({
    system: "approval",
    choices: ["A", "B", "C", "D"],
    rules: withDefaultRules("approval", { method: { none: true, seats: "2" }, ...more }),
    eligible: { weight: "10", voters: "10" },
    groups: [],
    sums: { options: votes.map(BigInt), blank: BigInt(blank), cast: { weight: 10n, ballots: 10n } },
  });

  expect([outcome, ...[winners, tied, election.tooFew].map((list) => JSON.stringify(list))].join(" ")).toBe(expected);
});

const NAMES = ["Ada *King*", "Ben", "Cleo"];
const PROFILES = [
  { photo: "a1.jpg", statement: "I row.\n\n### My plans\n\nMore oars." },
  { photo: null, statement: "" },
  { photo: null, statement: "I count." },
];

it("finds photos and statements again in the text", () => {
  expect(splitProfiles(joinProfiles("We elect.", NAMES, PROFILES), NAMES)).toEqual({
    intro: "We elect.",
    profiles: PROFILES,
  });
});

it("ends a statement at the next heading or rule, and keeps a typed one inside", () => {
  const body = joinProfiles("We elect.", ["Ben"], [{ photo: null, statement: "# Plans\n\n---" }]);

  expect(splitProfiles(`${body}\n\n## Term`, ["Ben"])).toEqual({
    intro: "We elect.\n\n## Term",
    profiles: [{ photo: null, statement: "### Plans" }],
  });
});

it("shows candidates in one random order, and No after them", () => {
  const choices = Array.from({ length: 20 }, (_, i) => `Person ${i + 1}`);
  const rules = { method: { seats: "2", shuffled: true }, defaultOption: {} };
  const order = displayOrderOf(rules, choices);

  expect(order).not.toEqual(displayOrderOf({}, choices));
  expect(displayOrderOf(rules, choices)).toEqual(order);
  expect(order.at(-1)).toBe(20);
});
