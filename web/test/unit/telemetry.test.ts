// Tests the computation of Web Vitals and the reports of telemetry.
import { beforeEach, describe, expect, it, vi } from "vitest";
import { toScriptError } from "../../src/measure/script-error";
import { VisitMeasurements } from "../../src/measure/visit";
import { InteractionDelays, LayoutShifts } from "../../src/measure/web-vitals";

class FakeElement extends EventTarget {
  constructor(private readonly address: string) {
    super();
  }
  getAttribute = (name: string) => (name === "src" ? this.address : null);
}

beforeEach(() => {
  vi.stubGlobal("Element", FakeElement);
});

function thrown(error: Error, stack: string): Event {
  error.stack = stack;
  return Object.assign(new Event("error"), { error });
}

describe("layout shift", () => {
  const worst = (...shifts: [at: number, value: number][]) => {
    const all = new LayoutShifts();
    for (const [at, value] of shifts) {
      all.add(at, value);
    }
    return all.value;
  };

  it("adds up what moves in a row", () => {
    expect(worst([100, 1], [1099, 2])).toBe(3);
  });

  it("begins anew after a second without movement", () => {
    expect(worst([100, 1], [1100, 2])).toBe(2);
    expect(worst([100, 2], [1100, 1])).toBe(2);
  });

  it("counts at most five seconds together", () => {
    const steady = [0, 1, 2, 3, 4, 5, 6, 7].map((i): [number, number] => [i * 900, 1]);

    expect(worst(...steady)).toBe(6);
  });
});

describe("interaction delay", () => {
  it("is unknown if the person did nothing", () => {
    expect(new InteractionDelays().value).toBeUndefined();
  });

  it("takes the longest event of a press", () => {
    const delays = new InteractionDelays();
    delays.add(7, 16);
    delays.add(7, 40);
    delays.add(7, 24);

    expect(delays.value).toBe(40);
  });

  it("leaves out the slowest one in fifty", () => {
    const delays = new InteractionDelays();
    for (let i = 1; i <= 49; i++) {
      delays.add(i, i);
    }
    expect(delays.value).toBe(49);

    delays.add(50, 800);
    expect(delays.value).toBe(49);
  });
});

describe("an error", () => {
  it("is told by its kind and place in our files", () => {
    const stack = "TypeError: 'my secret' is not a number\n    at f (https://a.org/assets/main-AB.js:1:5120)\n    at g";

    expect(toScriptError(thrown(new TypeError("'my secret' is not a number"), stack))).toEqual({
      kind: "TypeError",
      file: "main-AB.js",
      line: 1,
      column: 5120,
    });
  });

  it("is told for promises too", () => {
    const reason = new RangeError("no");
    reason.stack = "f@https://a.org/assets/home-CD.js:2:7";
    const event = Object.assign(new Event("unhandledrejection"), { reason });

    expect(toScriptError(event)).toEqual({ kind: "RangeError", file: "home-CD.js", line: 2, column: 7 });
  });

  it("is told for files that do not load", () => {
    const missing = (address: string) => {
      const element = new FakeElement(address);
      let found: unknown;
      element.addEventListener("error", (event) => {
        found = toScriptError(event);
      });
      element.dispatchEvent(new Event("error"));
      return found;
    };

    expect(missing("/assets/main-AB.js")).toEqual({ kind: "NotLoaded", file: "main-AB.js", line: 0, column: 0 });
    expect(missing("https://b.org/me.png")).toBeNull();
  });

  it("is left out if it is not ours, or an answer of the API", () => {
    const ours = "x at https://a.org/assets/main-AB.js:1:2";
    const answer = Object.assign(new Error("no"), { name: "Problem" });

    expect(toScriptError(thrown(new Error("no"), "at chrome-extension://x/y.js:1:2"))).toBeNull();
    expect(toScriptError(thrown(answer, ours))).toBeNull();
    expect(toScriptError(Object.assign(new Event("unhandledrejection"), { reason: "a text" }))).toBeNull();
  });
});

describe("a visit", () => {
  const begun = (...pages: [page: string, at: number][]) => {
    const visit = new VisitMeasurements(true);
    for (const [page, at] of pages) {
      visit.take({ type: "page", page, at });
    }
    return visit;
  };

  it("gives each page what happened while it was shown, however late that is told", () => {
    const visit = begun(["/", 500], ["/p/:id", 3000]);
    visit.paint(400);
    visit.paint(900.4);
    visit.shift(100, 0.12345);
    visit.delay(2000, 1, 48);
    visit.delay(3100, 2, 200);

    expect(visit.report(9000)?.views).toEqual([
      { page: "/", largestPaint: 900, interactionDelay: 48, layoutShift: 0.1235 },
      { page: "/p/:id", interactionDelay: 200, layoutShift: 0 },
    ]);
  });

  it("reports everything once, and goes on with the page that is shown", () => {
    const visit = begun(["/p/:id", 500]);
    visit.paint(900);
    visit.report(9000);
    expect(visit.report(9500)).toBeNull();

    visit.paint(1000);
    visit.delay(10_000, 1, 64);

    expect(visit.report(11_000)?.views).toEqual([{ page: "/p/:id", interactionDelay: 64, layoutShift: 0 }]);
  });

  it("does not blame a page for paints that waited in a hidden window", () => {
    const visit = begun(["/", 500]);
    visit.take({ type: "hidden", at: 600 });
    visit.paint(30_000);
    visit.delay(31_000, 1, 16);

    expect(visit.report(40_000)?.views).toEqual([{ page: "/", interactionDelay: 16, layoutShift: 0 }]);
  });

  it("leaves out what the browser cannot measure", () => {
    const visit = new VisitMeasurements(false);
    visit.take({ type: "page", page: "/", at: 1 });
    visit.paint(900);

    expect(visit.report(9000)?.views).toEqual([{ page: "/", largestPaint: 900 }]);
  });

  it("reports no more than the gateway takes", () => {
    const visit = begun(...Array.from({ length: 60 }, (_, i): [string, number] => ["/", i]));
    const stack = "at https://a.org/assets/main-AB.js:1:2";
    for (let i = 0; i < 60; i++) {
      visit.take({ type: "call", path: "/api/v1/spaces", outcome: "ANSWERED", millis: 10.6 });
      visit.take({ type: "error", event: thrown(new TypeError(), stack) });
    }
    const report = visit.report(9000);

    expect([report?.views.length, report?.calls.length, report?.errors.length]).toEqual([50, 50, 10]);
    expect(report?.calls[0]).toEqual({ path: "/api/v1/spaces", outcome: "ANSWERED", millis: 11 });
    expect(report?.errors[0]?.page).toBe("/");
  });

  it("leaves out numbers that only a sleeping computer makes", () => {
    const visit = begun(["/", 1]);
    visit.paint(61_000);
    visit.delay(1, 1, 70_000);
    visit.take({ type: "call", path: "/api/v1/spaces", outcome: "LOST", millis: 3_600_000 });
    visit.take({ type: "call", path: "/api/v1/users", outcome: "LOST", millis: 1 });

    expect(visit.report(9000)).toEqual({
      views: [{ page: "/", layoutShift: 0 }],
      calls: [{ path: "/api/v1/users", outcome: "LOST", millis: 1 }],
      errors: [],
    });
  });
});
