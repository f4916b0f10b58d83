// Tests that a ballot in a meeting counts once, or that its voter learns why it did not.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { BallotOutbox } from "../../../src/pages/meeting/ballot/outbox";
import { slotOf } from "../../../src/pages/meeting/ballot/slots";
import { newPendingBallot } from "../../../src/pages/proposal/vote/cast/send-ballot";

let [server, outbox] = [];

const ballotOf = (choice) => ({ choice, reason: null, receipt: { choice, revision: 1 } });
const wait = (seconds) => vi.advanceTimersByTimeAsync(seconds * 1000);
const state = () => outbox.ballots.value.fee;

function openPage(id = "ada") {
  outbox?.stop();
  outbox = new BallotOutbox({ id, hasOnlyLink: true });
}

async function answer(_, { method, headers, body, signal }) {
  if (method === "PUT") {
    server.keys.push(headers.get("Idempotency-Key"));
  }
  if (server.network === "hangs") {
    await new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  }
  if (signal.aborted || server.network === "down") {
    throw new TypeError("Failed to fetch");
  }
  if (method === "GET") {
    return Response.json({ voter: { weight: "1", received: [{ ownerId: "ben" }] }, ballot: server.ballot });
  }
  if (server.isClosed) {
    return Response.json(
      { code: "state-conflict" },
      { status: 409, headers: { "Content-Type": "application/problem+json" } },
    );
  }
  const { choice, onBehalfOf } = JSON.parse(body);
  if (onBehalfOf && server.forBen) {
    return Response.json(server.forBen, {
      status: server.forBen.status,
      headers: { "Content-Type": "application/problem+json" },
    });
  }
  server.stored.push([onBehalfOf ?? "own", choice]);
  if (onBehalfOf) {
    return Response.json(ballotOf(choice).receipt);
  }
  server.ballot = ballotOf(choice);
  return Response.json(server.ballot.receipt);
}

beforeEach(() => {
  server = { keys: [], stored: [], ballot: null };
  vi.useFakeTimers();
  vi.stubGlobal("fetch", answer);
  openPage();
});
afterEach(() => {
  outbox.stop();
  vi.useRealTimers();
});

async function castWhile(network) {
  server.network = network;
  void outbox.cast("fee", newPendingBallot(1, ""));
  await wait(60);
  expect(state()).toMatchObject({ isDelayed: true, pending: { choice: 1 } });
  server.network = "up";
}

it.each(["down", "hangs"])("retries under one key while the network is %s", async (network) => {
  await castWhile(network);
  await outbox.cast("fee", newPendingBallot(2, ""));
  await wait(15);

  expect(state()).toMatchObject({ stored: { choice: 1 }, pending: null, isDelayed: false, refusal: null });
  expect(server.keys.length).toBeGreaterThan(3);
  expect(new Set(server.keys).size).toBe(1);
  expect(localStorage.length).toBe(0);
});

it("says that a ballot came after the close", async () => {
  await castWhile("down");
  server.isClosed = true;
  await wait(15);

  expect(state()).toMatchObject({ stored: null, pending: null, refusal: { code: "state-conflict" } });
});

it("finds the receipt if only the answer was lost before the close", async () => {
  await castWhile("down");
  Object.assign(server, { isClosed: true, ballot: ballotOf(1) });
  await wait(15);

  expect(state()).toMatchObject({ stored: { choice: 1 }, refusal: null });
});

it("sends a waiting ballot after a reload, under its key", async () => {
  await castWhile("down");
  openPage();
  await outbox.load("fee");

  expect(state().stored.choice).toBe(1);
  expect(new Set(server.keys).size).toBe(1);
});

it("does not replace a ballot from another device after a reload", async () => {
  await castWhile("down");
  server.ballot = ballotOf(2);
  openPage();
  await outbox.load("fee");

  expect(server.ballot.choice).toBe(2);
  expect(state()).toMatchObject({ stored: { choice: 2 }, refusal: { code: "no-answer" } });
});

it("sends nothing in the name of a partner who takes the phone", async () => {
  await castWhile("down");
  openPage("ben");
  await outbox.load("fee");
  await wait(60);

  expect(server.ballot).toBeNull();
});

async function castForBenAndOwn(answerForBen) {
  server.forBen = answerForBen;
  void outbox.cast(slotOf("fee", "ben"), newPendingBallot(2, ""));
  void outbox.cast("fee", newPendingBallot(1, ""));
  await wait(60);
}

it.each([false, true])("never lets the own ballot overtake that for a giver; after a reload: %s", async (reloads) => {
  await castForBenAndOwn({ code: "unavailable", status: 503 });
  expect(server.stored).toEqual([]);

  server.forBen = null;
  if (reloads) {
    openPage();
    void outbox.load("fee");
  }
  await wait(60);

  expect(server.stored).toEqual([
    ["ben", 2],
    ["own", 1],
  ]);
});

it("sends the own ballot, and drops the giver's, if the giver has voted in person", async () => {
  await castForBenAndOwn({ code: "already-voted", status: 409 });

  expect(server.stored).toEqual([["own", 1]]);
  expect(outbox.ballots.value[slotOf("fee", "ben")]).toMatchObject({ hasNoVote: true, pending: null });
});
