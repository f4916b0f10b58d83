// API errors: the `Problem` class, and how it is read from a response.
import type { ProblemCode } from "./types";

/** A validation error in one field of the request. */
export interface FieldProblem {
  field: string;
  rule: string;
  message: string;
}

/** An error response (RFC 9457), or a network failure. */
export class Problem extends Error {
  constructor(
    readonly code: ProblemCode,
    readonly status: number,
    message: string,
    readonly fields: readonly FieldProblem[] = [],
    /** In how many seconds to try again; null if the server did not say. */
    readonly retryAfter: number | null = null,
    /** The id by which operators find the request in their logs. */
    readonly traceId: string | null = null,
    /** The whole body, including the extension members that some errors have. */
    readonly extensions: Readonly<Record<string, unknown>> = {},
  ) {
    super(message);
    this.name = "Problem";
  }

  /** Whether the same request can succeed later. */
  get isTransient(): boolean {
    return this.status === 0 || this.status === 429 || this.status >= 502;
  }
}

/** Reads an error; one that is not from the platform, such as a proxy's page, becomes `unavailable` or `internal-error`. */
export async function readProblem(response: Response): Promise<Problem> {
  const retryAfter = Number.parseInt(response.headers.get("Retry-After") ?? "", 10);
  const wait = Number.isNaN(retryAfter) ? null : retryAfter;
  const isProblem = response.headers.get("Content-Type")?.startsWith("application/problem+json");
  const body = isProblem ? await response.json().catch(() => null) : null;
  if (typeof body?.code !== "string") {
    const code = response.status >= 502 ? "unavailable" : "internal-error";
    return new Problem(code, response.status, response.statusText, [], wait);
  }
  return new Problem(body.code, response.status, body.detail, body.errors ?? [], wait, body.traceId ?? null, body);
}

/** An error that the app has found in the input. A form shows it at `field`. */
export function fieldProblem(field: string, message: string): Problem {
  return new Problem("malformed-request", 400, message, [{ field, rule: "", message }]);
}

/** The `Problem` for a request that got no response. */
export function networkProblem(cause: unknown): Problem {
  return new Problem("no-answer", 0, cause instanceof Error ? cause.message : String(cause));
}
