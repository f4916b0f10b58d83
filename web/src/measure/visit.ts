// Collects the performance measurements of one visit by page view, and builds the report for the gateway.
import type { components } from "../api/contracts/gateway";
import type { TelemetryEvent } from "../telemetry";
import { toScriptError } from "./script-error";
import { InteractionDelays, LayoutShifts } from "./web-vitals";

type Schemas = components["schemas"];
type Report = Required<Schemas["BrowserMeasurements"]>;

/** The gateway's limits for one report. */
const MAX = { views: 50, calls: 50, errors: 10, millis: 60_000 };

interface View {
  page: string;
  begin: number;
  paint?: number;
  delays: InteractionDelays;
  shifts: LayoutShifts;
}

export class VisitMeasurements {
  private views: View[] = [];
  private calls: Report["calls"] = [];
  private errors: Report["errors"] = [];
  private firstHidden = Number.POSITIVE_INFINITY;

  /** @param supportsShifts whether the browser reports layout shifts; if not, the value is left out */
  constructor(private readonly supportsShifts: boolean) {}

  take(event: TelemetryEvent): void {
    switch (event.type) {
      case "page":
        // The first view starts at 0, so that it includes the initial load.
        this.begin(event.page, this.views.length === 0 ? 0 : event.at);
        break;
      case "hidden":
        this.firstHidden = Math.min(this.firstHidden, event.at);
        break;
      case "call":
        this.takeCall(event);
        break;
      case "error":
        this.takeError(event.event);
        break;
    }
  }

  /** Records a candidate for the largest contentful paint. Paints after the page was hidden are ignored. */
  paint(at: number): void {
    const first = this.views[0];
    if (first?.begin === 0 && at < this.firstHidden) {
      first.paint = at;
    }
  }

  shift(at: number, value: number): void {
    this.viewAt(at)?.shifts.add(at, value);
  }

  delay(at: number, interaction: number, millis: number): void {
    this.viewAt(at)?.delays.add(interaction, millis);
  }

  /** Everything since the last report; null if there is nothing. The current page starts a new view. */
  report(now: number): Report | null {
    const views = this.views.slice(0, MAX.views).map((view) => this.measured(view));
    const { calls, errors } = this;
    const shown = this.views.at(-1);
    [this.views, this.calls, this.errors] = [[], [], []];
    if (shown !== undefined) {
      this.begin(shown.page, now);
    }
    const isMeasured = views.some((view) => view.largestPaint || view.interactionDelay || view.layoutShift);
    return isMeasured || views.length > 1 || calls.length > 0 || errors.length > 0 ? { views, calls, errors } : null;
  }

  private begin(page: string, at: number): void {
    this.views.push({ page, begin: at, delays: new InteractionDelays(), shifts: new LayoutShifts() });
  }

  private takeCall({ path, outcome, millis }: Schemas["BrowserCall"]): void {
    if (this.calls.length < MAX.calls && millis <= MAX.millis) {
      this.calls.push({ path, outcome, millis: Math.round(millis) });
    }
  }

  private takeError(event: Event): void {
    const error = toScriptError(event);
    if (error !== null && this.errors.length < MAX.errors) {
      this.errors.push({ page: this.views.at(-1)?.page ?? "none", ...error });
    }
  }

  /** Browsers deliver entries late, possibly after a navigation. */
  private viewAt(time: number): View | undefined {
    return this.views.findLast((view) => view.begin <= time);
  }

  private measured({ page, paint, delays, shifts }: View): Schemas["BrowserView"] {
    const delay = delays.value;
    return {
      page,
      ...(paint !== undefined && paint <= MAX.millis && { largestPaint: Math.round(paint) }),
      ...(delay !== undefined && delay <= MAX.millis && { interactionDelay: Math.round(delay) }),
      ...(this.supportsShifts && { layoutShift: Number(shifts.value.toFixed(4)) }),
    };
  }
}
