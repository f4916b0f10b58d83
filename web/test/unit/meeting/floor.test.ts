// Tests following the floor of a meeting through the faults of a phone.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { linkAccess } from "../../../src/api/account/session";
import { watchFloor } from "../../../src/api/live-floor";
import { secondsLeft, syncClock } from "../../../src/pages/meeting/core/clock";

let [streams, seen, problems, network, device, watching, token] = [];

beforeEach(() => {
  [streams, seen, problems, network, token] = [[], [], [], "up", "first"];
  [device, watching] = [new EventTarget(), new AbortController()];
  vi.useFakeTimers();
  vi.stubGlobal("addEventListener", device.addEventListener.bind(device));
  vi.stubGlobal("document", Object.assign(new EventTarget(), { hidden: false }));
  vi.stubGlobal("fetch", async (address, { headers, signal }) => {
    if (network === "down") {
      throw new TypeError("Failed to fetch");
    }
    if (!address.endsWith("/stream")) {
      return Response.json({ itemId: "polled" });
    }
    const start = (body) => {
      signal.addEventListener("abort", () => body.error(signal.reason));
      streams.push({ body, signal, token: headers.Authorization });
    };
    return new Response(new ReadableStream({ start }), { headers: { "Content-Type": "text/event-stream" } });
  });
  linkAccess.set({ voterId: "ada", covers: () => true, token: async () => token });
  const listener = { onFloor: ({ itemId }) => seen.push(itemId), onProblem: ({ code }) => problems.push(code) };
  void watchFloor("1", listener, watching.signal);
  return wait(0);
});
afterEach(() => {
  watching.abort();
  vi.useRealTimers();
});

async function wait(seconds) {
  await vi.advanceTimersByTimeAsync(seconds * 1000);
}

function push(itemId, state = "NOTICED") {
  streams.at(-1).body.enqueue(new TextEncoder().encode(`data: ${JSON.stringify({ itemId, state })}\n\n`));
  return wait(0);
}

function setHidden(hidden) {
  Object.assign(document, { hidden }).dispatchEvent(new Event("visibilitychange"));
}

it("frees the stream of a locked phone, and has the chair's item as soon as it is unlocked", async () => {
  await push("accounts");
  setHidden(true);
  await wait(600);
  expect(streams.map(({ signal }) => signal.aborted)).toEqual([true]);

  setHidden(false);
  await wait(0);
  await push("fee");

  expect([seen, problems]).toEqual([["accounts", "fee"], []]);
});

it("goes on with a new token when the server ends the stream of an expired one", async () => {
  await push("accounts");
  token = "second";
  streams[0].body.close();
  await wait(1);

  expect(streams.map((one) => one.token)).toEqual(["Bearer first", "Bearer second"]);
  expect(problems).toEqual([]);
});

it("reports a lost network, and reconnects the moment that it is back", async () => {
  await push("accounts");
  network = "down";
  device.dispatchEvent(new Event("offline"));
  await wait(300);
  expect(new Set(problems)).toEqual(new Set(["no-answer"]));

  network = "up";
  device.dispatchEvent(new Event("online"));
  await wait(0);
  await push("fee");

  expect(seen).toEqual(["accounts", "fee"]);
});

it("replaces a stream that has missed its heartbeat", async () => {
  await push("accounts");
  await wait(21);

  expect(streams.map(({ signal }) => signal.aborted)).toEqual([true, false]);
});

it("polls behind a proxy that holds streams back", async () => {
  await wait(9);

  expect(seen).toEqual(["polled"]);
});

it("stops when the minutes are finished", async () => {
  await push(null, "FINISHED");
  streams[0].body.close();
  await wait(60);

  expect(streams).toHaveLength(1);
});

it("counts down by the server's clock, also after an event that came late", async () => {
  vi.setSystemTime("2026-05-08T17:07:00Z");
  syncClock("2026-05-08T17:00:00Z", true);
  await wait(5);
  syncClock("2026-05-08T17:00:01Z", false);

  expect(secondsLeft("2026-05-08T17:00:30Z")).toBe(25);
});
