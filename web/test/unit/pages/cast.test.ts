// Tests that a ballot stays pending in storage until its outcome is known.
import { beforeEach, expect, it, vi } from "vitest";
import { endSession, startSession } from "../../../src/api/account/session";
import type { Schemas } from "../../../src/api/types";
import { preferOwnReceipt } from "../../../src/audit/own-receipt";
import { canonicalJson } from "../../../src/crypto/canonical-json";
import { sha256Hex } from "../../../src/crypto/sha256";
import { ballotSpecOf } from "../../../src/pages/proposal/vote/ballot-spec";
import {
  matchesStoredBallot,
  newPendingBallot,
  readPendingBallot,
  sendBallot,
} from "../../../src/pages/proposal/vote/cast/send-ballot";

let answers: (() => Promise<Response>)[];
let keys: (string | null)[];

const answer = (status: number, body: unknown) => async () => {
  const type = status < 400 ? "application/json" : "application/problem+json";
  return new Response(JSON.stringify(body), { status, headers: { "Content-Type": type } });
};

beforeEach(() => {
  answers = [];
  keys = [];
  vi.stubGlobal("fetch", async (_: string, { headers }: RequestInit = {}) => {
    keys.push(new Headers(headers).get("Idempotency-Key"));
    return (answers.shift() ?? (() => Promise.reject(new TypeError("Failed to fetch"))))();
  });
  vi.spyOn(globalThis, "setTimeout").mockImplementation((action) => {
    queueMicrotask(action as () => void);
    return 0 as unknown as ReturnType<typeof setTimeout>;
  });
  const user = { id: "1", handle: "ada", displayName: "Ada" } as Schemas["Account"];
  startSession({ accessToken: "mine", tokenType: "Bearer", expiresIn: 600, user });
  return () => {
    endSession();
    vi.restoreAllMocks();
  };
});

it("keeps a ballot with its key until there is an answer", async () => {
  const sent = newPendingBallot([2, 1], "  Benches first. ");

  await expect(sendBallot("7", sent)).rejects.toMatchObject({ code: "no-answer" });
  const kept = readPendingBallot("7");
  expect(kept).toEqual({ key: sent.key, choice: [2, 1], reason: "Benches first." });

  answers = [answer(200, { revision: 1 })];
  await expect(sendBallot("7", kept ?? sent)).resolves.toEqual({ revision: 1 });
  expect(new Set(keys)).toEqual(new Set([sent.key]));
  expect(readPendingBallot("7")).toBeNull();
});

it("forgets a ballot that was refused: that is an answer", async () => {
  answers = [answer(409, { code: "already-voted" })];

  await expect(sendBallot("7", newPendingBallot(1, ""))).rejects.toMatchObject({ code: "already-voted" });

  expect(readPendingBallot("7")).toBeNull();
});

const SECRET = { ...newPendingBallot({ encrypted: "ab" }, ""), encrypted: "a ballot" };

async function receiptWith(changed = {}) {
  const ballot = {
    proposalId: "7",
    voterId: "1",
    choice: SECRET.choice,
    revision: 1,
    weight: "1",
    castAt: "",
    nonce: "",
    reasonHash: null,
    rulesHash: "",
    ...changed,
  };
  return { ...ballot, ballotHash: await sha256Hex(canonicalJson(ballot)) };
}

it.each([{ voterId: "2" }, { proposalId: "8" }, { choice: { encrypted: "cd" } }])(
  "takes no receipt with %j for a secret ballot",
  async (changed) => {
    answers = [answer(200, await receiptWith(changed))];

    await expect(sendBallot("7", SECRET, "7", "1")).rejects.toThrow("not the receipt of this ballot");
  },
);

it("checks the receipt that it got for a secret ballot, whatever the platform hands out later", async () => {
  const [receipt, swapped] = [await receiptWith(), await receiptWith({ choice: { encrypted: "cd" } })];
  answers = [answer(200, receipt)];

  await sendBallot("7", SECRET, "7", "1");

  expect(preferOwnReceipt({ receipt: swapped }, receipt)).toEqual({ receipt });
  expect(preferOwnReceipt({ receipt, receiptSignature: "signed" }, receipt).receiptSignature).toBe("signed");
});

it("shows the form of the frozen rules, whatever system the platform names beside them", () => {
  expect(ballotSpecOf({ system: "approval", rules: { system: "score" }, choices: [], body: "" }).system).toBe("score");
});

it("knows its ballot again, however the server writes it", () => {
  const ballot = { choice: [2, 1], reason: null } as unknown as Schemas["MyBallot"];

  expect(matchesStoredBallot(newPendingBallot([[2], 1], ""), ballot)).toBe(true);
  expect(matchesStoredBallot(newPendingBallot([1, 2], ""), ballot)).toBe(false);
  expect(matchesStoredBallot(newPendingBallot([2, 1], "Why not"), ballot)).toBe(false);
  expect(matchesStoredBallot(newPendingBallot([2, 1], ""), null)).toBe(false);
  expect(matchesStoredBallot(newPendingBallot({ "1": 3, "2": 0 }, ""), { ...ballot, choice: { "1": 3 } })).toBe(true);
});
