// Browser tests of the telemetry that the app sends to the gateway.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { journey } from "./harness";

const { open, mock } = journey();

/** Waits until the reporter has loaded and taken over the queue. */
const measured = (page: Page) => page.waitForFunction(() => !Array.isArray(globalThis.telemetry ?? []));

/** All reports, once there is one. */
async function reports(): Promise<unknown[]> {
  const { measurements } = mock().data as unknown as { measurements: unknown[] };
  await expect.poll(() => measurements.length).toBeGreaterThan(0);
  return measurements;
}

it("tells how the pages felt when the person leaves, by template and not by address", async () => {
  const page = await open("/");
  await page.getByRole("heading", { name: "Decide together, and see that it was fair" }).waitFor();
  await measured(page);
  await page.evaluate(() => {
    // Browsers report only presses that take 16 ms or more, and only once they have painted.
    addEventListener("click", () => {
      for (const end = performance.now() + 40; performance.now() < end; );
    });
    new PerformanceObserver((list) => {
      window.isPressReported ||= list.getEntries().some(({ interactionId }) => interactionId > 0);
    }).observe({ type: "event", durationThreshold: 16 });
  });
  await page.getByRole("button", { name: "Language and colours" }).click();
  await page.waitForFunction(() => window.isPressReported);

  await page.goto("about:blank");

  expect(await reports()).toEqual([
    {
      views: [
        {
          page: "/",
          largestPaint: expect.any(Number),
          interactionDelay: expect.any(Number),
          layoutShift: expect.any(Number),
        },
      ],
      calls: expect.arrayContaining([{ path: "/api/v1/chains", outcome: "ANSWERED", millis: expect.any(Number) }]),
      errors: [],
    },
  ]);
});

it("tells if the app does not start", async () => {
  const page = await open("/", { before: (page) => page.route("/assets/main-*.js", (route) => route.abort()) });
  await measured(page);

  await page.goto("about:blank");

  const main = { page: "none", kind: "NotLoaded", file: expect.stringMatching(/^main-\w+\.js$/), line: 0, column: 0 };
  expect(await reports()).toEqual([{ views: [], calls: [], errors: [main] }]);
});

it("leaves people alone who ask for that", async () => {
  const page = await open("/", {
    before: (page) =>
      page.addInitScript(() => Object.defineProperty(navigator, "globalPrivacyControl", { value: true })),
  });
  await page.getByRole("heading", { name: "Decide together, and see that it was fair" }).waitFor();

  expect(await page.evaluate(() => typeof telemetry)).toBe("undefined");
  const scripts = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect(scripts.filter((name) => name.includes("measure"))).toEqual([]);
});
