// The browser tells for each ballot of a token vote who has signed which type.
import { expect, it, vi } from "vitest";
import * as token from "../../../src/audit/verify/token/token";
import { readVote, verifyArchive } from "../../../src/audit/verify/verify-vote";
import { PROPOSAL, readCase } from "./stand-in";

const [CONTRACT, KEY, OLDER] = ["CONTRACT_UNCHECKED", "KEY", "KEY_WITHOUT_TIME"];

it.each([
  ["token-honest", [CONTRACT, CONTRACT, OLDER, OLDER, OLDER, OLDER]],
  ["token-honest-both-types", [CONTRACT, CONTRACT, KEY, KEY, KEY, OLDER]],
  ["token-forged-ballot", [CONTRACT, CONTRACT, KEY, KEY, KEY]],
])("%s", async (name, signings) => {
  const check = vi.spyOn(token, "checkToken");
  const zip = new Blob([(await readCase(name)).answers[`${PROPOSAL}/ballots/export/archive`]]);

  await verifyArchive(zip, await readVote(zip), () => {});

  expect([...(await check.mock.results[0].value).values()].sort()).toEqual(signings);
  check.mockRestore();
});
