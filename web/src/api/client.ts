// The typed API client. It adds the access token and an idempotency key, and retries transient failures.

import { unlessBlocked } from "../storage";
import { Store } from "../store";
import { track } from "../telemetry";
import { accessToken, renewAccessToken } from "./account/session";
import { freshnessToken, recordWrite } from "./http/freshness";
import { withWalletPrefixes } from "./labelled-names";
import { updateAfterBallot } from "./my-ballots";
import { networkProblem, type Problem, readProblem } from "./problem";
import type {
  Arguments,
  FilePath,
  Method,
  PathOf,
  Paths,
  RequestInput,
  RequestOptions,
  ResponseBody,
  Schemas,
} from "./types";

export interface ApiResponse<T> {
  data: T;
  /** Send it as `ifMatch` to update only this version. */
  etag: string | null;
}

/** When the last response was cached, if it came from the service worker's offline cache; else null. */
export const offlineCachedAt = new Store<Date | null>(null);

/** Counts this page's write requests to spaces. Caches compare it to detect that they are stale. */
export let spaceChanges = 0;

interface Request extends RequestOptions {
  path?: Record<string, string | number>;
  query?: Record<string, unknown>;
  body?: unknown;
  /** Whether the answer is a file, not JSON. */
  isFile?: boolean;
}

/** The longest `Retry-After`, in seconds, that is retried here. Longer ones are shown to the user. */
const MAX_RETRY_AFTER_SECONDS = 3;
const MAX_ATTEMPTS = 3;

let signIn: (() => Promise<boolean>) | null = null;

/** Registers the function that prompts for a sign-in when a write needs one. It returns whether the user signed in. */
export function setSignInHandler(ask: () => Promise<boolean>): void {
  signIn = ask;
}

/** Calls of the API: `api.get("/api/v1/proposals/{id}", { path: { id } })`. They throw a `Problem`. */
export const api = {
  get: call("get"),
  put: call("put"),
  post: call("post"),
  patch: call("patch"),
  delete: call("delete"),
  file,
  pdf,
};

/** Downloads a file: `saveFile(await api.file("/…/export", { path, query: { format } }))`. */
async function file<P extends FilePath>(path: P, ...[input]: Arguments<RequestInput<"get", P>>): Promise<File> {
  return (await send("get", path, { ...input, isFile: true } as Request)).data as File;
}

/** Has the server render a document as a PDF. */
async function pdf(body: Schemas["PdfDocument"]): Promise<Blob> {
  return (await send("post", "/api/v1/pdfs", { body, isFile: true })).data as Blob;
}

function call<M extends Method>(method: M) {
  return <P extends PathOf<M> & keyof Paths>(
    path: P,
    ...[input]: Arguments<RequestInput<M, P>>
  ): Promise<ApiResponse<ResponseBody<M, P>>> =>
    send(method, path, (input ?? {}) as Request) as Promise<ApiResponse<ResponseBody<M, P>>>;
}

async function send(method: Method, template: string, request: Request): Promise<ApiResponse<unknown>> {
  const address = expandPath(template, request.path) + queryString(request.query);
  // All attempts share one idempotency key, so that the server applies the write once.
  const key = method === "get" ? null : (request.key ?? newIdempotencyKey());
  for (let attempt = 1; ; attempt++) {
    const begin = performance.now();
    const response = await fetchSignedIn(method, address, request, key).catch((cause) => {
      if (request.signal?.aborted) {
        throw cause;
      }
      return networkProblem(cause);
    });
    const result = response instanceof Response && response.ok ? await readResponse(method, response, request) : null;
    track({ type: "call", path: template, outcome: outcomeOf(response), millis: performance.now() - begin });
    if (method !== "get" && template.startsWith("/api/v1/spaces/")) {
      spaceChanges++;
    }
    if (method === "put" && template === "/api/v1/proposals/{id}/ballot") {
      updateAfterBallot(`${request.path?.id}`, result !== null);
    }
    if (result !== null) {
      // Rejects a response for another proposal: voters, trustees and auditors identify a vote by its URL.
      if (
        method === "get" &&
        template === "/api/v1/proposals/{id}" &&
        (result.data as Schemas["Proposal"]).id !== `${request.path?.id}`.toLowerCase()
      ) {
        throw networkProblem("another proposal");
      }
      return result;
    }
    const problem = response instanceof Response ? await readProblem(response) : response;
    if (problem.code === "unauthenticated" && method !== "get" && (await signIn?.())) {
      continue;
    }
    if (!problem.isTransient || attempt === MAX_ATTEMPTS || (problem.retryAfter ?? 0) > MAX_RETRY_AFTER_SECONDS) {
      throw problem;
    }
    await backOff(problem, attempt);
  }
}

/** The outcome for telemetry. A response from the offline cache counts as lost. */
function outcomeOf(response: Response | Problem) {
  if (!(response instanceof Response) || response.headers.has("Dao-Stored-At")) {
    return "LOST";
  }
  return response.status >= 500 ? "FAILED" : "ANSWERED";
}

/** Sends with the access token, and once more with a new one if it was refused. */
async function fetchSignedIn(method: Method, address: string, request: Request, key: string | null) {
  let token: string | null;
  try {
    token = await accessToken(address);
  } catch (problem) {
    // Offline, the token cannot be renewed, but the service worker may have cached the response.
    // compat api.caches: `unlessBlocked` catches the error.
    const cached =
      method === "get" &&
      (await unlessBlocked(() => caches.match(address, { ignoreVary: true, ignoreSearch: isPage(address) })));
    if (cached) {
      return cached;
    }
    throw problem;
  }
  const response = await fetchWith(token, method, address, request, key);
  if (response.status !== 401 || token === null) {
    return response;
  }
  const { code } = await readProblem(response.clone());
  return code === "unauthenticated"
    ? fetchWith(await renewAccessToken(address), method, address, request, key)
    : response;
}

function fetchWith(token: string | null, method: Method, address: string, request: Request, key: string | null) {
  const { earlyFetch } = globalThis;
  if (earlyFetch?.address === address) {
    globalThis.earlyFetch = undefined;
    if (method === "get" && token === null) {
      return earlyFetch.response;
    }
  }
  const headers = new Headers({ Accept: request.isFile ? "*/*" : "application/json" });
  const add = (name: string, value: string | null | undefined) => value && headers.set(name, value);
  add("Authorization", token && `Bearer ${token}`);
  // Guests send no freshness token, because it would only bypass the caches.
  add("Freshness-Token", token && freshnessToken(isPage(address)));
  add("If-Match", request.ifMatch);
  add("Auditor-Link", request.auditorLink);
  add("Idempotency-Key", key);
  const body = request.body === undefined ? null : encode(request.body, headers);
  return fetch(address, { method: method.toUpperCase(), headers, body, signal: request.signal ?? null });
}

function isPage(address: string): boolean {
  return address.startsWith("/api/v1/pages/");
}

/** Blobs are sent as CSV, everything else as JSON. */
function encode(body: unknown, headers: Headers): string | Blob {
  const isFile = body instanceof Blob;
  headers.set("Content-Type", isFile ? "text/csv" : "application/json");
  return isFile ? body : JSON.stringify(body);
}

async function readResponse(
  method: Method,
  response: Response,
  { isFile, onHeaders }: Request,
): Promise<ApiResponse<unknown>> {
  onHeaders?.(response.headers);
  return isFile ? { data: await readFile(response), etag: null } : readJson(method, response);
}

async function readJson(method: Method, response: Response): Promise<ApiResponse<unknown>> {
  if (method !== "get") {
    recordWrite(response.headers.get("Freshness-Token"));
  }
  const hasJson = response.status !== 204 && response.headers.get("Content-Type")?.includes("json");
  const stored = response.headers.get("Dao-Stored-At");
  offlineCachedAt.set(stored === null ? null : new Date(stored));
  return {
    data: hasJson ? await withWalletPrefixes(await response.json(), findPeople) : undefined,
    etag: response.headers.get("ETag"),
  };
}

/** Reads the body as a file, named by `Content-Disposition`. */
async function readFile(response: Response): Promise<File> {
  // If the header has two names, the last is the readable one.
  const name = /.*filename(?:="|\*=UTF-8'')([^";]+)/.exec(response.headers.get("Content-Disposition") ?? "")?.[1];
  // The server breaks the connection if the file is incomplete.
  const content = await response.blob().catch((cause) => {
    throw networkProblem(cause);
  });
  return new File([content], decodeURIComponent(name ?? ""), { type: content.type });
}

function expandPath(template: string, values: Record<string, string | number> = {}): string {
  return template.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(String(values[name])));
}

/** Omits empty values, because the API rejects filters without a value. */
function queryString(query: Record<string, unknown> = {}): string {
  const params = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    for (const one of Array.isArray(value) ? value : [value]) {
      if (one !== undefined && one !== null && one !== "") {
        params.append(name, String(one));
      }
    }
  }
  return `${params}` && `?${params}`;
}

function backOff(problem: Problem, attempt: number): Promise<void> {
  const seconds = problem.retryAfter ?? 0.3 * 2 ** attempt * (0.5 + Math.random());
  return new Promise((done) => setTimeout(done, seconds * 1000));
}

/** A key for one user action. Reuse it until the server has responded. */
export function newIdempotencyKey(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

async function findPeople(id: string[]): Promise<ResponseBody<"get", "/api/v1/users">["items"]> {
  return (await api.get("/api/v1/users", { query: { id } })).data.items;
}
