// Browser tests of the start page.
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { ApiError } from "../mock/server.mjs";
import { expectAccessible, journey, TRANSLATIONS } from "./harness";
import { layoutShift, watchLayoutShifts } from "./layout-checks";

const { open, mock } = journey();

const heading = (page: Page, name: string) => page.getByRole("heading", { name, exact: true }).waitFor();
const PHONE = { viewport: { width: 320, height: 640 } };

describe("the start page", () => {
  it.each(["light", "dark"] as const)("tells guests what this is, in %s", async (colorScheme) => {
    const page = await open("/", { colorScheme });

    await heading(page, "Decide together, and see that it was fair");
    await page.getByRole("link", { name: "Check the result" }).waitFor();
    expect(await page.title()).toBe("Decide together, and see that it was fair · REChain DAO");
    await expectAccessible(page);
  });

  it("gives its title the whole width of the smallest phone", async () => {
    const page = await open("/", PHONE);

    const title = await page.getByRole("heading", { level: 1 }).boundingBox();
    expect(title?.width).toBe(PHONE.viewport.width - 32);
    await expectAccessible(page);
  });

  it("shows members what awaits their vote, the most urgent first", async () => {
    const page = await open("/", { as: "ada" });

    await heading(page, "Waiting for your vote");
    const cards = page.locator("section", { hasText: "Waiting for your vote" }).locator("h3");
    await cards.first().waitFor();
    expect(await cards.count()).toBe(6);
    expect(await cards.first().textContent()).toContain("Welches Gemüse");

    await heading(page, "Plant forty trees along the windward road");
    await expectAccessible(page);
  });

  it.each(TRANSLATIONS)("fits on the smallest phone in %s", async (locale) => {
    const page = await open("/", { as: "ada", locale, ...PHONE });

    await page.locator(".vote-card").first().waitFor();
    expect(await page.locator("html").getAttribute("lang")).toBe(locale);
    expect(await page.locator("html").getAttribute("dir")).toBe(locale === "ar" ? "rtl" : "ltr");
    await expectAccessible(page);
  });

  it("offers a first step to people without a space", async () => {
    const page = await open("/", { as: "newcomer" });

    await page.getByText("You have not joined a space yet").waitFor();
    await page.getByRole("link", { name: "Create a space" }).waitFor();
    await expectAccessible(page);
  });

  it("says so when nothing waits, without claiming that one has voted", async () => {
    const page = await open("/", {
      as: "ada",
      before: (one) =>
        one.route("**/pages/start*", async (route) => {
          const parts = await (await route.fetch()).json();
          const votes = { ...parts.votes, pending: { items: [], nextCursor: null } };
          await route.fulfill({ json: { ...parts, votes } });
        }),
    });

    // The first refresh stores the account anew, and the app then drops the parts of that answer.
    await page.waitForFunction(() => !localStorage.getItem("account").includes("email"));
    await page.reload();

    await page.getByText("No vote is waiting for you").waitFor();
    await expectAccessible(page);
  });

  it("names the space of a decided vote, and does not call a vetoed one accepted", async () => {
    const page = await open("/", {
      as: "ada",
      before: (one) =>
        one.route(/pages\/start|vote-overview/, async (route) => {
          const json = await (await route.fetch()).json();
          (json.votes ?? json).voted.find(({ title }) => title.startsWith("Plant forty")).stoppedAs = "VETOED";
          await route.fulfill({ json });
        }),
    });

    const card = page.locator(".vote-card", { hasText: "Plant forty" });
    await card.getByText("Harbour Collective").waitFor();
    await card.getByText("Rejected").waitFor();
  });

  it.each([undefined, "ada"])("does not jump on a phone while it is loaded (%s)", async (as) => {
    const page = await open("/", {
      ...(as && { as }),
      viewport: { width: 360, height: 740 },
      before: async (one) => {
        await watchLayoutShifts(one);
        // Slow enough that each answer is drawn by itself.
        await one.route("**/api/**", async (route) => {
          await new Promise((done) => setTimeout(done, 400));
          await route.continue();
        });
      },
    });

    await page.locator(".vote-card, .hero-sides").first().waitFor();
    await page.getByText("Harbour Collective").first().waitFor();
    expect(await layoutShift(page)).toBeLessThan(0.01);
  });

  it("explains an error and tries again by itself", async () => {
    let isDown = true;
    const page = await open("/", {
      before: (one) =>
        one.route("**/api/v1/showcase", (route) =>
          isDown
            ? route.fulfill({
                status: 503,
                headers: { "Retry-After": "4", "Content-Type": "application/problem+json" },
                body: JSON.stringify(new ApiError(503, "unavailable").answer),
              })
            : route.continue(),
        ),
    });

    await page.getByText("This does not work at the moment.").waitFor();
    await page.getByText(/We try again in \d second/).waitFor();
    await expectAccessible(page);
    isDown = false;
    await page.locator(".space-card").first().waitFor();
  });

  it("shows a thousand votes page by page", async () => {
    const { data } = mock();
    const example = data.proposals.slice(0, 1);
    data.proposals.push(
      ...Array.from({ length: 1000 }, (_, i) => example.map((one) => ({ ...one, id: idOf(`many-${i}`) }))).flat(),
    );
    const page = await open("/", { as: "ada" });

    const cards = page.locator("section", { hasText: "Waiting for your vote" }).locator("h3");
    await cards.first().waitFor();
    expect(await cards.count()).toBe(20);
    await page.getByRole("button", { name: "Show more" }).click();
    await expect.poll(() => cards.count()).toBe(40);
  });
});
