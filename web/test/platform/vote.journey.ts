// Browser tests of voting on a running platform: by keyboard, with network failures, and offline.
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { expectAccessible, journeyOnPlatform, PASSWORD } from "../journeys/harness";
import { mailTo } from "./mailbox";

const { open } = journeyOnPlatform();

const QUAY = "Open the north quay to swimmers in summer";
const LOFT = "Choose what the old sail loft becomes";

async function openVote(page: Page, title: string): Promise<void> {
  await page.getByRole("link", { name: title }).first().click();
  await page.getByRole("heading", { name: title, level: 1 }).waitFor();
}

/** Presses Tab until `target` has the focus. */
async function tabTo(page: Page, target: Locator): Promise<void> {
  await target.waitFor();
  for (let presses = 0; presses < 100; presses++) {
    await page.keyboard.press("Tab");
    if (await target.evaluate((element) => element === document.activeElement)) {
      return;
    }
  }
  throw new Error("No press of Tab leads there");
}

const cast = (page: Page) => page.getByRole("button", { name: /^(Vote|Replace my vote)$/ });

/** Opens the ballot, also for those who have voted in an earlier run. */
async function showBallot(page: Page): Promise<void> {
  const change = page.getByRole("button", { name: "Change my vote" });
  await cast(page).or(change).waitFor();
  if (await change.isVisible()) {
    await change.click();
  }
}

const stored = (page: Page) => page.getByRole("heading", { name: "Your vote counts" });

describe("a member", () => {
  it("signs in and votes by keyboard alone, and everybody who watches sees it at once", async () => {
    const guest = await open("/s/harbour");
    await openVote(guest, QUAY);
    const standing = guest.locator("section", { has: guest.getByRole("heading", { name: "Votes so far" }) });
    await standing.getByText(/have voted/).waitFor();
    const before = await standing.textContent();

    const page = await open("/");
    await tabTo(page, page.getByRole("link", { name: "Sign in" }).first());
    await page.keyboard.press("Enter");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.type("grace@example.org");
    await tabTo(page, page.getByRole("button", { name: "Use password" }));
    await page.keyboard.press("Enter");
    await tabTo(page, page.getByLabel("Password", { exact: true }));
    await page.keyboard.type(PASSWORD);
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: "Your votes", level: 1 }).waitFor();
    await tabTo(page, page.getByRole("link", { name: QUAY }).first());
    await page.keyboard.press("Enter");
    await showBallot(page);
    // Tab leads to the option of an earlier vote, and the arrow to the next one.
    const isChosen = (await page.getByRole("radio", { checked: true }).count()) > 0;
    await tabTo(page, page.getByRole("radio", isChosen ? { checked: true } : {}).first());
    await page.keyboard.press("ArrowDown");
    await tabTo(page, cast(page));
    await page.keyboard.press("Enter");

    await stored(page).waitFor();
    await expectAccessible(page);
    await expect.poll(() => standing.textContent(), { timeout: 4000 }).not.toBe(before);
  });

  it("knows whether the vote counted when the network fails in the middle of it", async () => {
    const page = await open("/s/harbour", { as: "grace" });
    await openVote(page, LOFT);
    await showBallot(page);
    await page.getByRole("radio", { checked: false }).first().check();
    // The platform stores the vote, and its answer is lost. Then there is no network at all.
    await page.route("**/api/**", async (route) => {
      if (route.request().method() === "PUT") {
        await route.fetch();
      }
      await route.abort("connectionreset");
    });
    await cast(page).click();
    await page.getByText("We do not know yet whether your vote was stored.").waitFor();

    await page.unroute("**/api/**");

    await stored(page).waitFor({ timeout: 60_000 });
    await page.reload();
    await page.getByRole("button", { name: "Change my vote" }).waitFor();
  });

  it("of the demo gets the mail that announces a vote", async () => {
    const mail = await mailTo("grace@example.org", /^Vote now: /);

    expect(mail.text).toContain("http://localhost:8080/");
  });

  it("reads offline what was open before", async () => {
    const page = await open("/s/harbour", { as: "grace", serviceWorkers: "allow" });
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.reload();
    await openVote(page, QUAY);
    await page.locator(".my-vote").getByRole("button").first().waitFor();
    await page.getByText(/have voted/).waitFor();

    await page.context().setOffline(true);
    await page.reload();

    await page.getByText("You are offline.").waitFor();
    await page.getByRole("heading", { name: QUAY, level: 1 }).waitFor();
    await expectAccessible(page);
  });

  it("votes in Arabic on a narrow phone", async () => {
    const viewport = { width: 360, height: 740 };
    const page = await open("/", { as: "ada", locale: "ar", viewport, hasTouch: true, isMobile: true });
    expect(await page.locator("html").getAttribute("dir")).toBe("rtl");
    await openVote(page, LOFT);
    const change = page.getByRole("button", { name: "غيّر صوتي" });
    const vote = page.getByRole("button", { name: /^(صوّت|استبدل صوتي)$/ });
    await vote.or(change).waitFor();
    if (await change.isVisible()) {
      await change.tap();
    }
    await page.getByRole("radio", { checked: false }).first().check();
    await vote.tap();
    await page.getByRole("heading", { name: "صوتك محسوب" }).waitFor();
    await expectAccessible(page);
  });
});
