// Tests the API client against a stubbed `fetch`.
import { beforeEach, expect, it, vi } from "vitest";
import { account, endSession, startSession } from "../../src/api/account/session";
import { api, setSignInHandler } from "../../src/api/client";
import type { Schemas } from "../../src/api/types";
import type { TelemetryEvent } from "../../src/telemetry";

type Sent = { url: string; method: string; headers: Headers; body: unknown };

let sent: Sent[];
let answers: (() => Response | Promise<Response>)[];

const json =
  (status: number, body: unknown, headers: Record<string, string> = {}) =>
  () =>
    new Response(JSON.stringify(body), { status, headers: { "Content-Type": "application/json", ...headers } });
const problem = (status: number, code: string, headers: Record<string, string> = {}) =>
  json(status, { code, detail: code }, { "Content-Type": "application/problem+json", ...headers });
const lost = () => Promise.reject(new TypeError("Failed to fetch"));

const signedIn = (token: string, expiresIn = 600): Schemas["SignedIn"] => ({
  accessToken: token,
  tokenType: "Bearer",
  expiresIn,
  user: { id: "1", handle: "ada", displayName: "Ada" } as Schemas["Account"],
});

beforeEach(() => {
  sent = [];
  answers = [];
  vi.stubGlobal("fetch", async (url: string, { method, headers, body }: RequestInit = {}) => {
    sent.push({ url, method: method ?? "GET", headers: new Headers(headers), body });
    return (answers.shift() ?? lost)();
  });
  vi.spyOn(globalThis, "setTimeout").mockImplementation((action) => {
    queueMicrotask(action as () => void);
    return 0 as unknown as ReturnType<typeof setTimeout>;
  });
  endSession();
  return () => vi.restoreAllMocks();
});

it("refuses another proposal than the one in the address", async () => {
  answers = [json(200, { id: "ab" }), json(200, { id: "cd" })];
  const load = () => api.get("/api/v1/proposals/{id}", { path: { id: "AB" } });

  expect((await load()).data.id).toBe("ab");
  await expect(load()).rejects.toThrow("another proposal");
});

it("fills in the path and leaves out filters without a value", async () => {
  answers = [json(200, { items: [] }, { ETag: '"1"' })];

  const { etag } = await api.get("/api/v1/proposals", { query: { q: "", limit: 5, state: "ACTIVE" } });

  expect(sent[0]?.url).toBe("/api/v1/proposals?limit=5&state=ACTIVE");
  expect(sent[0]?.headers.has("Authorization")).toBe(false);
  expect(etag).toBe('"1"');
});

it("repeats what was lost under the same key", async () => {
  answers = [lost, problem(503, "unavailable", { "Retry-After": "1" }), json(200, {})];

  await api.post("/api/v1/proposals/{id}/sign", { path: { id: "a/b" } });

  expect(sent.map(({ url }) => url)).toEqual(Array(3).fill("/api/v1/proposals/a%2Fb/sign"));
  expect(new Set(sent.map(({ headers }) => headers.get("Idempotency-Key"))).size).toBe(1);
});

it("gives up after three attempts, and at once if it must wait for long", async () => {
  await expect(api.get("/api/v1/spaces")).rejects.toMatchObject({ code: "no-answer" });
  expect(sent).toHaveLength(3);

  answers = [problem(429, "too-many-requests", { "Retry-After": "60" })];
  await expect(api.get("/api/v1/spaces")).rejects.toMatchObject({ retryAfter: 60 });
  expect(sent).toHaveLength(4);
});

it("tells which fields were refused", async () => {
  const errors = [{ field: "slug", rule: "unique", message: "It is taken." }];
  answers = [json(400, { code: "malformed-request", errors }, { "Content-Type": "application/problem+json" })];

  await expect(api.get("/api/v1/spaces")).rejects.toMatchObject({ code: "malformed-request", fields: errors });
});

it("renews a token that was refused, once for all", async () => {
  startSession(signedIn("old"));
  answers = [problem(401, "unauthenticated"), json(200, signedIn("new")), json(200, {})];

  await api.get("/api/v1/users/me");

  expect(sent.map(({ url }) => url)).toEqual(["/api/v1/users/me", "/api/v1/auth/refresh", "/api/v1/users/me"]);
  expect(sent[2]?.headers.get("Authorization")).toBe("Bearer new");
});

it("renews a token before it ends", async () => {
  startSession(signedIn("old", 5));
  answers = [json(200, signedIn("new")), json(200, {})];

  await api.get("/api/v1/users/me");

  expect(sent[1]?.headers.get("Authorization")).toBe("Bearer new");
});

it("forgets the person when the session has ended", async () => {
  startSession(signedIn("old", 5));
  answers = [problem(401, "invalid-refresh-token"), json(200, { items: [] })];

  await api.get("/api/v1/spaces");

  expect(account.value).toBeNull();
  expect(localStorage.getItem("account")).toBeNull();
  expect(sent[1]?.headers.has("Authorization")).toBe(false);
});

it("asks guests to sign in before they change something, and goes on", async () => {
  setSignInHandler(async () => Boolean(startSession(signedIn("mine"))));
  answers = [problem(401, "unauthenticated"), json(200, {})];

  await api.post("/api/v1/proposals/{id}/sign", { path: { id: "1" } });

  expect(sent[1]?.headers.get("Authorization")).toBe("Bearer mine");
});

it("reads what it wrote", async () => {
  startSession(signedIn("mine"));
  answers = [json(200, {}, { "Freshness-Token": "user-service=17" }), json(200, {})];

  await api.post("/api/v1/proposals/{id}/sign", { path: { id: "1" } });
  await api.get("/api/v1/users/me");

  expect(sent[1]?.headers.get("Freshness-Token")).toBe("user-service=17");
});

it("notes how each attempt went, by template and not by address", async () => {
  const noted = (globalThis.telemetry = [] as TelemetryEvent[]);
  const stored = json(200, {}, { "Dao-Stored-At": "2026-12-24T18:00:00Z" });
  answers = [lost, problem(503, "unavailable"), json(200, { id: "1" }), problem(404, "not-found"), stored];

  await api.get("/api/v1/proposals/{id}", { path: { id: "1" } });
  await expect(api.get("/api/v1/proposals/{id}", { path: { id: "2" } })).rejects.toMatchObject({ status: 404 });
  await api.get("/api/v1/spaces");
  globalThis.telemetry = undefined;

  const call = (path: string, outcome: string) => ({ type: "call", path, outcome, millis: expect.any(Number) });
  expect(noted).toEqual([
    ...["LOST", "FAILED", "ANSWERED", "ANSWERED"].map((outcome) => call("/api/v1/proposals/{id}", outcome)),
    call("/api/v1/spaces", "LOST"),
  ]);
});
