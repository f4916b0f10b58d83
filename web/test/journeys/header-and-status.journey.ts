// Browser tests of the header's menu of spaces, the status page, and regional date formats.
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { PHONE } from "../launch-browser.mjs";
import { join } from "../mock/community.mjs";
import { idOf } from "../mock/data.mjs";
import { expectAccessible, journey } from "./harness";
import { largeTextDefects } from "./layout-checks";

const { open, mock } = journey();

describe("the header", () => {
  it("switches between my spaces, also to one that I have just joined", async () => {
    const { data } = mock();
    join(data, idOf("harbour"), idOf("newcomer"));
    const page = await open("/s/harbour", { as: "newcomer", ...PHONE });
    const header = page.getByRole("navigation", { name: "Main" });

    await header.getByRole("button", { name: "Spaces" }).click();
    await header.getByRole("link", { name: "Harbour Collective" }).waitFor();
    expect(await header.getByRole("link").allTextContents()).toEqual(["All spaces", "Harbour Collective"]);
    expect(await header.locator("[aria-current]").textContent()).toBe("Harbour Collective");
    await expectAccessible(page);

    await page.keyboard.press("Escape");
    join(data, idOf("openmaps"), idOf("newcomer"));
    await header.getByRole("button", { name: "Spaces" }).click();
    await header.getByRole("link", { name: "Open Maps Guild" }).click();

    await page.getByRole("heading", { level: 1, name: "Open Maps Guild" }).waitFor();
  });

  it.each(["de", "ar"])("keeps its menus in the window with large text in %s", async (locale) => {
    const page = await open("/not-found", { as: "ada", locale });
    await page.getByRole("heading", { level: 1 }).waitFor();

    for (const button of await page.locator(".header .menu > button").all()) {
      await button.click();
      await page.locator(".header .menu > ul:visible > li").nth(2).waitFor();
      expect(await largeTextDefects(page)).toEqual([]);
      const { x, width } = await page.locator(".header .menu > ul:visible").boundingBox();
      expect([x >= 0, x + width <= 360]).toEqual([true, true]);
      await page.keyboard.press("Escape");
    }
  });
});

it("shows the version of the root POM in the footer", async () => {
  const page = await open("/status");

  const shown = await page.getByRole("contentinfo").getByText("REChain DAO").innerText();

  const pom = readFileSync(new URL("../../../pom.xml", import.meta.url), "utf8");
  expect(pom).toContain(`<revision>${shown.replace("REChain DAO ", "")}</revision>`);
});

describe("the status page", () => {
  const row = (page: Page, name: string) => page.getByRole("listitem").filter({ hasText: name }).innerText();

  it("is reached from the footer, and follows what happens", async () => {
    const page = await open("/not-found", { before: (one) => one.clock.install() });
    await page.getByRole("link", { name: "Status" }).click();
    await page.getByText("Everything works.").waitFor();

    mock().data.health = { notification: "DOWN", user: "DEGRADED" };
    await page.clock.fastForward(15_000);

    await page.getByText("You can vote. Some things are slower or have to wait.").waitFor();
    expect(await row(page, "Mail and notifications")).toMatch(/Delayed\s+Mail and notifications wait/);
    expect(await row(page, "Signing in")).toContain("May be slow");
    expect(await row(page, "Voting and results")).toContain("Works");
    await expectAccessible(page);
  });

  it("says what does not work when the gateway answers 503", async () => {
    mock().data.health = { voting: "DOWN" };
    const page = await open("/status");

    await page.getByText("Something important does not work.").waitFor();
    expect(await row(page, "Voting and results")).toContain("Votes that were confirmed are stored.");
  });

  it("says so when the platform cannot be reached", async () => {
    const page = await open("/status", { before: (one) => one.route("**/health", (route) => route.abort()) });

    await page.getByText("We cannot reach the platform. Check your connection").waitFor();
  });
});

it.each([
  ["en-GB", null, /^Checked at \d\d?:\d\d\. /],
  ["en-US", null, /^Checked at \d\d?:\d\d\s[AP]M\. /],
  ["en-US", "en-GB", /^Checked at \d\d?:\d\d\. /],
])("a browser in %s with an account in %s gets the clock of the region", async (locale, ofAccount, clock) => {
  mock().data.people.find(({ handle }) => handle === "ada").locale = ofAccount;
  const page = await open("/status", { as: "ada", locale });

  expect(await page.getByText("Checked at").textContent()).toMatch(clock);
});
