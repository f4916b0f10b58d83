// A resumable upload of one file. It continues at the server's offset after a lost connection, and when `run` is called
// again.
import { sendWithProgress, type XhrRequest, type XhrResponse } from "../../api/http/xhr";
import { Problem } from "../../api/problem";
import type { Schemas } from "../../api/types";

type StoredFile = Schemas["Upload"];

/** Smaller files go in one request. A lost connection repeats at most one chunk. */
export const CHUNK_SIZE = 1_048_576;
/** Give up after this many failures in a row without progress. */
const MAX_FAILURES = 6;
const MAX_BACKOFF_MS = 15_000;

interface UploadListener {
  signal: AbortSignal;
  /** The uploaded fraction, between 0 and 1. */
  onProgress(share: number): void;
  /** Whether the upload is waiting for the connection to return. */
  onWaiting(isWaiting: boolean): void;
}

interface UploadTarget {
  /** Null for an avatar. */
  spaceId: string | null;
  name: string;
}

/** Uploads a file in chunks. The server keeps received chunks, so a retry or another `run` resumes. */
export class Upload {
  /** Where to send further chunks; null until the first has arrived. */
  private uploadUrl: string | null = null;
  private offset = 0;
  /** Whether the server's offset may differ from ours. */
  private isOffsetStale = false;

  constructor(
    private readonly file: Blob,
    private readonly target: UploadTarget,
    private readonly pause: (failures: number, problem: Problem) => Promise<void> = waitForNetwork,
  ) {}

  async run(listener: UploadListener): Promise<StoredFile> {
    let failures = 0;
    for (;;) {
      const before = this.offset;
      try {
        return await this.attempt(listener);
      } catch (problem) {
        failures = this.offset > before ? 1 : failures + 1;
        this.isOffsetStale = this.uploadUrl !== null;
        if (listener.signal.aborted || !isTransient(problem) || failures > MAX_FAILURES) {
          throw problem;
        }
        listener.onWaiting(problem.status === 0);
        await this.pause(failures, problem);
        listener.onWaiting(false);
      }
    }
  }

  private async attempt(listener: UploadListener): Promise<StoredFile> {
    const { size } = this.file;
    if (size <= CHUNK_SIZE) {
      return (await this.send(listener, "POST", this.creationUrl(), {}, this.file)).data as StoredFile;
    }
    if (this.isOffsetStale) {
      await this.syncOffset(listener);
    }
    if (this.uploadUrl === null) {
      const headers = { "Upload-Complete": "?0", "Upload-Length": String(size) };
      const chunk = this.file.slice(0, CHUNK_SIZE, this.file.type);
      const answer = await this.send(listener, "POST", this.creationUrl(), headers, chunk);
      this.uploadUrl = new URL(answer.header("Location") ?? "", location.href).pathname;
      this.offset = offsetIn(answer) ?? CHUNK_SIZE;
    }
    // If only the last response was lost, an empty chunk fetches it.
    for (;;) {
      const end = Math.min(size, this.offset + CHUNK_SIZE);
      const isLast = end === size;
      const headers = {
        "Content-Type": "application/partial-upload",
        "Upload-Offset": String(this.offset),
        "Upload-Complete": isLast ? "?1" : "?0",
      };
      const answer = await this.send(listener, "PATCH", this.uploadUrl, headers, this.file.slice(this.offset, end));
      if (isLast) {
        return answer.data as StoredFile;
      }
      this.offset = offsetIn(answer) ?? end;
    }
  }

  /** Reads the server's offset. If the server no longer has the upload, it starts over. */
  private async syncOffset(listener: UploadListener): Promise<void> {
    try {
      const answer = await this.send(listener, "HEAD", this.uploadUrl ?? "", {});
      this.offset = offsetIn(answer) ?? 0;
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.status !== 404) {
        throw problem;
      }
      this.uploadUrl = null;
      this.offset = 0;
    }
    this.isOffsetStale = false;
  }

  private creationUrl(): string {
    const { spaceId, name } = this.target;
    return `/api/v1/uploads?${new URLSearchParams({ ...(spaceId && { spaceId }), name })}`;
  }

  private send(
    { signal, onProgress }: UploadListener,
    method: XhrRequest["method"],
    address: string,
    headers: Record<string, string>,
    body?: Blob,
  ): Promise<XhrResponse> {
    const before = this.offset;
    return sendWithProgress({
      ...{ method, address, headers, signal },
      ...(body && {
        body,
        onProgress: (sent: number) => onProgress(Math.min(1, (before + sent) / this.file.size)),
      }),
    });
  }
}

function offsetIn(answer: XhrResponse): number | null {
  const header = answer.header("Upload-Offset");
  return header === null ? null : Number(header);
}

/** A conflict means that the chunk had already arrived; the next attempt reads the offset first. */
function isTransient(problem: unknown): problem is Problem {
  return (
    problem instanceof Problem && (problem.isTransient || problem.status === 408 || problem.code === "state-conflict")
  );
}

function waitForNetwork(failures: number, { retryAfter }: Problem): Promise<void> {
  const millis = retryAfter === null ? Math.min(MAX_BACKOFF_MS, 500 * 2 ** failures) : retryAfter * 1000;
  return new Promise((done) => {
    const end = () => {
      removeEventListener("online", end);
      done();
    };
    addEventListener("online", end);
    // While offline, wait for the `online` event.
    const check = () => (navigator.onLine ? end() : setTimeout(check, MAX_BACKOFF_MS));
    setTimeout(check, millis);
  });
}
