// Records a telemetry event for `measure/`, which loads later and reads the queue. Does nothing if the user has opted
// out.
import type { components } from "./api/contracts/gateway";

type Call = components["schemas"]["BrowserCall"];

/** Times are those of `performance.now()`. */
export type TelemetryEvent =
  /** A page was shown. `page` is its route template. */
  | { type: "page"; page: string; at: number }
  /** The window was hidden. */
  | { type: "hidden"; at: number }
  | ({ type: "call" } & Call)
  /** A script broke, or did not load. */
  | { type: "error"; event: Event };

export function track(event: TelemetryEvent): void {
  globalThis.telemetry?.push(event);
}
