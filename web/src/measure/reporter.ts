// Observes Web Vitals and sends them, with API timings and errors, to the gateway when the page is hidden. `early.ts`
// loads it after the first page; the app only reaches it through `telemetry.ts`.
import type { TelemetryEvent } from "../telemetry";
import { VisitMeasurements } from "./visit";

const REPORT_URL = "/api/v1/browser-measurements";
const MAX_REPORTS = 5;

interface LayoutShift extends PerformanceEntry {
  value: number;
  /** Shifts right after an input are expected, and do not count. */
  hadRecentInput: boolean;
}

/** TypeScript's library lacks `interactionId`. */
interface Interaction extends PerformanceEntry {
  interactionId?: number;
}

const supported = PerformanceObserver.supportedEntryTypes;
const visit = new VisitMeasurements(supported.includes("layout-shift"));
const observers: (() => void)[] = [];
let reports = 0;

/** Calls the callback for each performance entry, including buffered earlier ones. */
function observe<T extends PerformanceEntry>(type: string, onEntry: (entry: T) => void, options = {}): void {
  if (supported.includes(type)) {
    const takeAll = (entries: PerformanceEntryList) => (entries as T[]).forEach(onEntry);
    const observer = new PerformanceObserver((list) => takeAll(list.getEntries()));
    observer.observe({ type, buffered: true, ...options });
    observers.push(() => takeAll(observer.takeRecords()));
  }
}

function take(event: TelemetryEvent): void {
  visit.take(event);
  if (event.type === "hidden") {
    send();
  }
}

/** A hidden page may never return, so send everything now. */
function send(): void {
  for (const finish of observers) {
    finish();
  }
  const report = visit.report(performance.now());
  if (report !== null && reports++ < MAX_REPORTS) {
    navigator.sendBeacon(REPORT_URL, new Blob([JSON.stringify(report)], { type: "application/json" }));
  }
}

const buffered = (globalThis.telemetry ?? []) as TelemetryEvent[];
globalThis.telemetry = { push: take };
for (const event of buffered) {
  visit.take(event);
}
observe("largest-contentful-paint", ({ startTime }) => visit.paint(startTime));
observe<LayoutShift>("layout-shift", (shift) => {
  if (!shift.hadRecentInput) {
    visit.shift(shift.startTime, shift.value);
  }
});
observe<Interaction>(
  "event",
  ({ startTime, interactionId, duration }) => {
    if (interactionId) {
      visit.delay(startTime, interactionId, duration);
    }
  },
  { durationThreshold: 16 },
);
