// Tests recounts with represented members.
import { expect, it } from "vitest";
import { recount } from "../../../src/audit/recount";
import { countVote } from "../../../src/count/count";
import { withDefaultRules } from "../../../src/count/defaults";
import { canonicalJson } from "../../../src/crypto/canonical-json";
import { sha256Hex } from "../../../src/crypto/sha256";

const choices = ["For", "Against"];
const eligible = { weight: "1731", voters: "4", represented: "1" };
const groups = [1725n, 5n].map((weight) => ({ choice: 1, weight, ballots: 1n }));
const rulesOf = (base: "TURNOUT" | "PRESENT_OR_REPRESENTED") =>
  withDefaultRules("basic", { quorum: { base, comparison: "GE", numerator: "3", denominator: "4" } });
const counted = (rules: ReturnType<typeof rulesOf>) => countVote({ system: "basic", rules, choices, eligible, groups });

it("counts represented members only for the quorum that says so", () => {
  expect(counted(rulesOf("PRESENT_OR_REPRESENTED"))).toMatchObject({
    outcome: "SUCCEEDED",
    eligible,
    quorum: { measured: "3", whole: "4" },
  });
  expect(counted(rulesOf("TURNOUT")).outcome).toBe("NO_QUORUM");
  expect(counted(rulesOf("TURNOUT")).eligible).toEqual({ weight: "1731", voters: "4" });
});

it("takes the represented members of a recount from the ballots, not from the result", async () => {
  const rules = rulesOf("PRESENT_OR_REPRESENTED");
  const frame = {
    proposalId: "p",
    spaceId: "s",
    startsAt: "1",
    endsAt: "2",
    scheduledEndsAt: "2",
    electorateRoot: null,
  };
  const result = { ...frame, rulesHash: await sha256Hex(canonicalJson(rules)), ...counted(rules) };
  const again = (represented: bigint) => recount({ rules, choices }, result, groups, represented);

  expect(await again(1n)).toBe(await sha256Hex(canonicalJson(result)));
  expect(await again(0n)).not.toBe(await sha256Hex(canonicalJson(result)));
});
