// Globals that the build and `early.ts` define.

/** Whether this is a build for developers: it has more pages and no service worker. */
declare const DEV: boolean;
/** The platform's version, from the root POM. */
declare const VERSION: string;
/** The queue of telemetry events; undefined if the user has opted out. */
declare var telemetry: { push(event: import("./telemetry").TelemetryEvent): unknown } | undefined;
/** The request that `early.ts` has started, until the API client takes it. */
declare var earlyFetch: { address: string; response: Promise<Response> } | undefined;
/** The names of the files of all messages, which `early.ts` has read from the document. */
declare var messageFiles: string[] | undefined;

interface Navigator {
  /** Whether the user has opted out of tracking (https://w3c.github.io/gpc/). */
  readonly globalPrivacyControl?: boolean;
}
