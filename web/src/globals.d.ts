/** Whether this is a build for developers: it has more pages and no service worker. */
declare const DEV: boolean;
/** What `notes.ts` has noted; missing if the person does not want to be measured. */
declare var notes: { push(note: import("./notes").Note): unknown } | undefined;
/** What `early.ts` has asked for, until the app takes it. */
declare var ahead: { address: string; response: Promise<Response> } | undefined;

interface Navigator {
  /** Whether the person asks all sites to leave them alone (https://w3c.github.io/gpc/). */
  readonly globalPrivacyControl?: boolean;
}
