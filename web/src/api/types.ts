// The types of the API's paths, requests and responses, derived from the generated contracts.
import type * as gateway from "./contracts/gateway";
import type * as media from "./contracts/media";
import type * as notification from "./contracts/notification";
import type * as proposal from "./contracts/proposal";
import type * as user from "./contracts/user";
import type * as voting from "./contracts/voting";

export type Paths = user.paths & proposal.paths & voting.paths & notification.paths & media.paths & gateway.paths;

/** What the services send and receive, by the names in the contracts: `Schemas["Proposal"]`. */
export type Schemas = user.components["schemas"] &
  Omit<proposal.components["schemas"], keyof user.components["schemas"]> &
  Omit<voting.components["schemas"], keyof user.components["schemas"] | keyof proposal.components["schemas"]> &
  Omit<notification.components["schemas"], keyof user.components["schemas"] | keyof proposal.components["schemas"]> &
  Omit<media.components["schemas"], keyof user.components["schemas"]>;

/** The stable codes of all errors. */
export type ProblemCode =
  | user.components["schemas"]["Problem"]["code"]
  | proposal.components["schemas"]["Problem"]["code"]
  | voting.components["schemas"]["Problem"]["code"]
  | notification.components["schemas"]["Problem"]["code"]
  | media.components["schemas"]["Problem"]["code"]
  /** No response: the network or the server is down. */
  | "no-answer";

export type Method = "get" | "put" | "post" | "patch" | "delete";

/** The paths that support method `M`. */
export type PathOf<M extends Method> = {
  [P in keyof Paths]: Paths[P] extends { [K in M]: { responses: unknown } } ? P : never;
}[keyof Paths];

type Operation<M extends Method, P extends keyof Paths> = Paths[P] extends { [K in M]: infer O } ? O : never;

type Content<R> = R extends { content: { "application/json": infer T } } ? T : undefined;

type Contents<P extends keyof Paths> =
  Operation<"get", P> extends { responses: { 200: { content: infer C } } } ? keyof C : never;

/** The paths that answer with something else than JSON, such as a table, and the vote file. */
export type FilePath =
  | {
      [P in PathOf<"get">]: [Contents<P>] extends [never] ? never : "application/json" extends Contents<P> ? never : P;
    }[PathOf<"get">]
  | "/api/v1/proposals/{id}/ballots/export/vote-file";

/** The response body of method `M` on path `P`. */
export type ResponseBody<M extends Method, P extends keyof Paths> =
  Operation<M, P> extends { responses: infer R } ? Content<R[keyof R]> : never;

type Body<O> = O extends { requestBody: { content: infer C } }
  ? { body: "text/csv" extends keyof C ? Exclude<C[keyof C], string> | Blob : C[keyof C] }
  : O extends { requestBody?: { content: infer C } }
    ? { body?: C[keyof C] }
    : { body?: never };
type InPath<O> = O extends { parameters: { path: infer T } } ? { path: T } : { path?: never };
/** A filter that is undefined is left out. */
type Filters<T> = { [K in keyof T]: T[K] | undefined };
type Query<O> = O extends { parameters: { query: infer T } }
  ? { query: T }
  : O extends { parameters: { query?: infer T } }
    ? { query?: Filters<T> }
    : { query?: never };

/** The path parameters, query and body of method `M` on path `P`. */
export type RequestInput<M extends Method, P extends keyof Paths> = InPath<Operation<M, P>> &
  Query<Operation<M, P>> &
  Body<Operation<M, P>> &
  RequestOptions;

export interface RequestOptions {
  /** For optimistic locking: the `etag` of the version that is being changed. */
  ifMatch?: string | null;
  /** The idempotency key. By default each call gets a new one. */
  key?: string;
  /** The secret of an auditor's link, in place of a sign-in. */
  auditorLink?: string;
  /** Gets the headers of a successful response. */
  onHeaders?(headers: Headers): void;
  signal?: AbortSignal;
}

/** Makes the input argument optional if it has no required fields. */
export type Arguments<I> = Record<never, never> extends I ? [input?: I] : [input: I];
