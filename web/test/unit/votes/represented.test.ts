import { expect, it } from "vitest";
import type { Schemas } from "../../../src/api/types";
import { canonical } from "../../../src/check/canonical";
import { leafOf } from "../../../src/check/entry";
import { hashOf } from "../../../src/check/hash";
import { recount } from "../../../src/check/recount";
import { readBallots } from "../../../src/check/table";
import { count } from "../../../src/count/count";
import { completeRules } from "../../../src/count/defaults";

const choices = ["For", "Against"];
const eligible = { weight: "1731", voters: "4", represented: "1" };
const tableWith = (represented: number) =>
  readBallots(
    `voterId,choice,weight,revision,ballotHash,represented\r\na,1,1725,1,x,${represented}\r\nb,1,5,1,y,0\r\n`,
  );
const rulesOf = (base: "TURNOUT" | "PRESENT_OR_REPRESENTED") =>
  completeRules("basic", { quorum: { base, comparison: "GE", numerator: "3", denominator: "4" } });
const counted = (rules: ReturnType<typeof rulesOf>) =>
  count({ system: "basic", rules, choices, eligible, piles: tableWith(1).piles });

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
  const result = { ...frame, rulesHash: await hashOf(canonical(rules)), ...counted(rules) };
  const again = ({ piles, represented }: ReturnType<typeof tableWith>) =>
    recount({ rules, choices }, result, piles, represented);

  expect(await again(tableWith(1))).toBe(await hashOf(canonical(result)));
  expect(await again(tableWith(0))).not.toBe(await hashOf(canonical(result)));
});

it("hashes an invitee under the id that was frozen", async () => {
  const entry = { userId: "frozen", ownWeight: "7", receivedWeight: "0", sourcesRoot: null } as Schemas["VoterView"];

  expect(await leafOf({ ...entry, userId: "ada", inviteeId: "frozen" })).toBe(await leafOf(entry));
});
