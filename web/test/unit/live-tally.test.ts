// Tests the parser of server-sent events, and following a live tally.
import { beforeEach, expect, it, vi } from "vitest";
import { readServerEvents } from "../../src/api/http/server-sent-events";
import type { Schemas } from "../../src/api/types";

type Answer = (headers: Headers) => Response | Promise<Response>;

let answers: Answer[];
let asked: { url: string; headers: Headers }[];

const tally = (ballots: number, state = "ACTIVE") => ({ ballots, state });
const json = (body: unknown, headers = {}, status = 200): Answer => {
  const all = { "Content-Type": status < 400 ? "application/json" : "application/problem+json", ...headers };
  return () => new Response(status === 304 ? null : JSON.stringify(body), { status, headers: all });
};
const stream = (text: string): Answer => {
  return () => new Response(text, { headers: { "Content-Type": "text/event-stream" } });
};
const event = (id: number, data: unknown) => `id: ${id}\nevent: tally\ndata: ${JSON.stringify(data)}\n\n`;
const noStream = json({ code: "not-found" }, {}, 404);

beforeEach(() => {
  vi.resetModules();
  answers = [];
  asked = [];
  vi.stubGlobal("document", Object.assign(new EventTarget(), { hidden: false, documentElement: {} }));
  vi.stubGlobal("fetch", async (url: string, { headers }: RequestInit) => {
    asked.push({ url, headers: new Headers(headers) });
    const answer = answers.shift() ?? (() => Promise.reject(new TypeError("Failed to fetch")));
    return answer(new Headers(headers));
  });
  vi.spyOn(globalThis, "setTimeout").mockImplementation((action, wait) => {
    // Pauses take no time. The timer that notices a dead connection must not run.
    if ((wait ?? 0) !== 45_000) {
      queueMicrotask(action as () => void);
    }
    return 0 as unknown as ReturnType<typeof setTimeout>;
  });
  return () => vi.restoreAllMocks();
});

async function watchAll() {
  const { watchTally } = await import("../../src/api/live-tally");
  const seen: number[] = [];
  const problems: string[] = [];
  await watchTally(
    "1",
    ({ ballots }: Schemas["TallyView"]) => seen.push(ballots),
    ({ code }) => problems.push(code),
    new AbortController().signal,
  );
  return { seen, problems };
}

it("reads events however they are cut", async () => {
  const text = "\uFEFF: a heartbeat\r\n\r\nid: 7\r\ndata: ä1\r\ndata: 2\r\n\r\ndata:3\n\n: the end\n\ndata: not whole";
  const bytes = new TextEncoder().encode(text);
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      for (const byte of bytes) {
        controller.enqueue(new Uint8Array([byte]));
      }
      controller.close();
    },
  });
  const events = [];
  for await (const one of readServerEvents(body, () => {})) {
    events.push(one);
  }

  expect(events).toEqual([
    { id: "7", data: "ä1\n2" },
    { id: "7", data: "3" },
  ]);
});

it("goes on with the stream where it broke, until the vote is over", async () => {
  answers = [stream(event(1, tally(1)) + event(2, tally(2))), stream(event(3, tally(3, "TALLYING")))];

  expect(await watchAll()).toEqual({ seen: [1, 2, 3], problems: [] });
  expect(asked.map(({ url }) => url)).toEqual(Array(2).fill("/api/v1/proposals/1/stream"));
  expect(asked[1]?.headers.get("Last-Event-ID")).toBe("2");
});

it("asks by ETag where there is no stream", async () => {
  answers = [
    noStream,
    json(tally(1), { ETag: '"a"' }),
    json(null, {}, 304),
    json(tally(2, "TALLYING"), { ETag: '"b"' }),
  ];

  expect(await watchAll()).toEqual({ seen: [1, 2], problems: [] });
  expect(asked.map(({ headers }) => headers.get("If-None-Match"))).toEqual([null, null, '"a"', '"a"']);
});

it("says what is wrong, and stops only where asking again is of no use", async () => {
  answers = [
    noStream,
    json({ code: "unavailable" }, {}, 503),
    json(tally(1)),
    json({ code: "result-sealed" }, {}, 423),
  ];

  expect(await watchAll()).toEqual({ seen: [1], problems: ["unavailable", "result-sealed"] });
});
