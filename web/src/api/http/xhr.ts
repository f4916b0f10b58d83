// Sends an authenticated request by XMLHttpRequest, which reports upload progress as `fetch` cannot. Throws a
// `Problem`.
import { accessToken, renewAccessToken } from "../account/session";
import { networkProblem, readProblem } from "../problem";
import { recordWrite } from "./freshness";

export interface XhrRequest {
  method: "HEAD" | "PATCH" | "POST";
  address: string;
  headers?: Record<string, string>;
  body?: Blob;
  signal: AbortSignal;
  /** Called with the number of bytes sent so far. */
  onProgress?(sent: number): void;
}

export interface XhrResponse {
  header(name: string): string | null;
  /** The JSON of the answer, if it has some. */
  data: unknown;
}

/** Without progress for this long, the connection counts as lost. */
const STALL_TIMEOUT_MS = 30_000;

export async function sendWithProgress(request: XhrRequest): Promise<XhrResponse> {
  const first = await send(request, await accessToken());
  const last = first.status === 401 ? await send(request, await renewAccessToken()) : first;
  if (last.status >= 400) {
    throw await readProblem(toResponse(last));
  }
  recordWrite(last.getResponseHeader("Freshness-Token"));
  const isJson = last.getResponseHeader("Content-Type")?.includes("json") && last.responseText !== "";
  return { header: (name) => last.getResponseHeader(name), data: isJson ? JSON.parse(last.responseText) : null };
}

function toResponse(request: XMLHttpRequest): Response {
  const headers = new Headers();
  for (const name of ["Content-Type", "Retry-After"]) {
    const value = request.getResponseHeader(name);
    if (value !== null) {
      headers.set(name, value);
    }
  }
  return new Response(request.responseText, { status: request.status, headers });
}

function send({ method, address, headers, body, signal, onProgress }: XhrRequest, token: string | null) {
  return new Promise<XMLHttpRequest>((done, fail) => {
    const request = new XMLHttpRequest();
    let timer: ReturnType<typeof setTimeout>;
    const onLost = () => fail(networkProblem(signal.aborted ? signal.reason : "The connection was lost"));
    const resetStallTimer = () => {
      clearTimeout(timer);
      timer = setTimeout(() => request.abort(), STALL_TIMEOUT_MS);
    };
    const stop = () => request.abort();
    request.open(method, address);
    for (const [name, value] of Object.entries(headers ?? {})) {
      request.setRequestHeader(name, value);
    }
    request.setRequestHeader("Accept", "application/json");
    if (token !== null) {
      request.setRequestHeader("Authorization", `Bearer ${token}`);
    }
    request.upload.onprogress = ({ loaded }) => {
      resetStallTimer();
      onProgress?.(loaded);
    };
    request.onload = () => done(request);
    request.onerror = onLost;
    request.onabort = onLost;
    request.onloadend = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", stop);
    };
    signal.addEventListener("abort", stop);
    resetStallTimer();
    request.send(body ?? null);
    if (signal.aborted) {
      stop();
    }
  });
}
