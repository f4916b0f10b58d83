// Browser tests of the page of a proposal, apart from its ballot.
import type { Page, Request } from "playwright-core";
import { describe, expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { expectAccessible, journey, TRANSLATIONS } from "./harness";

const { open, mock } = journey();

const at = (title: string) => `/p/${idOf(title)}`;
const QUAY = at("Open the north quay to swimmers in summer");
const WORKSHOP = at("Lend the small workshop to the sailing school");
const CRANE = at("Buy the used electric crane, and make Mei Tanaka its keeper");
const MINUTES = at("Publish the minutes of all meetings");
const BOATHOUSE = at("Open the boathouse on winter Sundays");

const heading = (page: Page, name: string) => page.getByRole("heading", { name, exact: true }).waitFor();

/** Below the window, parts wait until people come. */
async function toDiscussion(page: Page): Promise<void> {
  await page.locator(".proposal").waitFor();
  await page.locator("footer").scrollIntoViewIfNeeded();
  await heading(page, "Discussion");
}

/** Waits until what has come is painted. */
const drawn = (page: Page) =>
  page.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done)))),
  );

/** Chooses from the menu of a comment. */
async function choose(page: Page, author: string, action: string): Promise<void> {
  await page.getByRole("button", { name: new RegExp(`^More for the comment by .?${author}`) }).click();
  await page.getByRole("button", { name: action, exact: true }).click();
}

async function giveReason(page: Page, reason: string, action: string): Promise<void> {
  const dialog = page.getByRole("dialog");
  await dialog.waitFor();
  await expectAccessible(page);
  await dialog.getByRole("textbox").fill(reason);
  await dialog.getByRole("button", { name: action, exact: true }).click();
  await dialog.waitFor({ state: "detached" });
}

describe("a proposal", () => {
  it.each(["light", "dark"] as const)("tells guests what it says and how it goes on, in %s", async (colorScheme) => {
    const page = await open(QUAY, { colorScheme });

    await heading(page, "Open the north quay to swimmers in summer");
    await page.getByText("All rules").click();
    await page.getByText("A vote counts only if at least 25% of all votes are cast.").waitFor();
    await page
      .getByText(/Portugal Time · (\w+, \w+ \d+, (\d+, )?)?\d+:\d\d\s[AP]M your time/)
      .first()
      .waitFor();
    await toDiscussion(page);
    await page.getByRole("link", { name: "Sign in to comment" }).waitFor();
    expect(await page.getByRole("button", { name: "Reply" }).count()).toBe(0);
    await expectAccessible(page);
  });

  it.each(TRANSLATIONS)("fits on the smallest phone in %s, with very long names", async (locale) => {
    const crane = mock().data.proposals.find(({ id }) => CRANE.endsWith(id));
    Object.assign(crane ?? {}, {
      title: "Hafenkran".repeat(22),
      authorId: idOf("friederike"),
      labels: ["a".repeat(40)],
    });
    const page = await open(CRANE, { as: "ada", locale, viewport: { width: 320, height: 640 } });

    await page.locator("aside").scrollIntoViewIfNeeded();
    await page.locator(".proposal ol .badge").first().waitFor();
    await page.locator("footer").scrollIntoViewIfNeeded();
    await page.locator("main textarea").waitFor();
    await expectAccessible(page);
  });

  it("says so where there is none", async () => {
    const page = await open("/p/00000000-0000-7000-8000-000000000000", { as: "ada" });

    await page.getByText("This does not exist, or only members can see it.").waitFor();

    await expectAccessible(page);
  });

  it("collects signatures", async () => {
    const page = await open(WORKSHOP, { as: "ada" });
    await page.getByText("3 more signatures, and the vote can begin.").waitFor();
    await page.getByText("Jonas Weber").waitFor();

    await page.getByRole("button", { name: "Sign", exact: true }).click();
    await page.getByText("2 more signatures, and the vote can begin.").waitFor();
    await expectAccessible(page);

    await page.getByRole("button", { name: "Take my signature back" }).click();
    await page.getByText("3 more signatures, and the vote can begin.").waitFor();
  });

  it("tells its author why they cannot sign", async () => {
    const page = await open(WORKSHOP, { as: "mei" });

    await page.getByText("You wrote this, so others have to sign.").waitFor();
  });

  it("is withdrawn by its author, with a reason that all can read", async () => {
    const page = await open(BOATHOUSE, { as: "ada" });
    await page.getByRole("button", { name: "Withdraw the proposal" }).click();
    await giveReason(page, "The stove is broken.", "Withdraw the proposal");

    await page.getByText("Ada Okafor withdrew this proposal:").waitFor();
    await page.getByText("The stove is broken.").waitFor();
    await expectAccessible(page);
  });

  it("shows its author what was changed", async () => {
    const page = await open(BOATHOUSE, { as: "ada" });
    await page.locator("footer").scrollIntoViewIfNeeded();
    await page.getByRole("button", { name: "Show what changed" }).click();

    await page
      .locator("ins", { hasText: "1,200" })
      .or(page.locator("ins", { hasText: "200" }))
      .first()
      .waitFor();
    await page.locator("del", { hasText: "twenty" }).waitFor();
    await expectAccessible(page);
  });

  it("is vetoed by those who may, and by no one else", async () => {
    const page = await open(CRANE, { as: "mei" });
    await page.getByRole("button", { name: "Veto it" }).click();
    await giveReason(page, "The quay does not carry it.", "Veto it");

    await page.getByText("Mei Tanaka vetoed what this proposal would do:").waitFor();
    await page.getByText("None of this is done, because of the veto.").waitFor();

    const other = await open(CRANE, { as: "ada" });
    await other.locator(".key-facts").waitFor();
    expect(await other.getByRole("button", { name: "Veto it" }).count()).toBe(0);
  });

  it("says which step failed, and lets admins try again", async () => {
    const page = await open(MINUTES, { as: "ada" });
    await page.getByText("2 attempts").click();
    await page.getByText("HTTP 410: this address is no longer used").waitFor();
    await expectAccessible(page);

    await page.getByRole("button", { name: "Try the failed steps again" }).click();
    await page.getByRole("button", { name: "Mark as done" }).click();
    await giveReason(page, "I have told them in the assembly.", "Mark as done");

    await page.getByText("All of this is done.").waitFor();
    await page.getByText("I have told them in the assembly.").waitFor();
  });
});

describe("while its parts come late", () => {
  /** Each part by what it waits for. All else is there already when it comes. */
  const LATE = {
    "the vote": /\/assets\/vote-/,
    "the result": /\/proposals\/[^/]+\/result$/,
    "the count": /\/proposals\/[^/]+\/(stream|tally)$/,
    "my ballot": /\/proposals\/[^/]+\/ballot\/status$/,
    "what is done": /\/proposals\/[^/]+\/execution$|\/assets\/actions-/,
    "the space": /\/spaces\/[^/]+\/overview$/,
    names: /\/api\/v1\/users$/,
    "the discussion": /\/proposals\/[^/]+\/comments$|\/assets\/discussion-/,
    "earlier texts": /\/assets\/versions-/,
  };
  const PHONE = { width: 360, height: 740 };
  const WIDE = { width: 1280, height: 800 };

  it.each([
    [MINUTES, PHONE],
    [MINUTES, WIDE],
    [BOATHOUSE, PHONE],
    [BOATHOUSE, WIDE],
    [QUAY, PHONE],
  ])("keeps still (%s, %o)", async (path, viewport) => {
    const page = await open("/imprint", { as: "ada", viewport });
    await page.addInitScript(() => {
      const jumps: string[] = [];
      Object.assign(window, { jumps, jumped: 0 });
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries() as (PerformanceEntry & { value: number; sources: { node?: Node }[] })[]) {
          Object.assign(window, { jumped: Reflect.get(window, "jumped") + entry.value });
          jumps.push(`${entry.value} ${entry.sources.map(({ node }) => node?.textContent?.slice(0, 40)).join(" | ")}`);
        }
      }).observe({ type: "layout-shift", buffered: true });
    });
    const asked = new Set<Request>();
    page.on("request", (request) => asked.add(request));
    page.on("requestfinished", (request) => asked.delete(request));
    page.on("requestfailed", (request) => asked.delete(request));
    for (const [part, address] of Object.entries(LATE)) {
      const held: (() => void)[] = [];
      let isLate = true;
      const isIt = ({ pathname }: URL) => address.test(pathname);
      // What has come can ask for more.
      const settle = async () => {
        for (let calm = 0; calm < 3; calm++) {
          await drawn(page);
          calm = asked.size > (isLate ? held.length : 0) ? -1 : calm;
        }
      };
      await page.route(isIt, async (route) => {
        if (isLate) {
          await new Promise<void>((come) => held.push(come));
        }
        await route.continue();
      });
      await page.goto(path);
      await page.locator(".proposal").waitFor();
      await settle();
      isLate = false;
      for (const come of held) {
        come();
      }
      await settle();
      const [jumped, jumps] = await page.evaluate(() => [Reflect.get(window, "jumped"), Reflect.get(window, "jumps")]);
      expect(jumped, `${part}: ${jumps.join("; ")}`).toBeLessThan(part === "the space" ? 0.02 : 0.05);
      await page.unroute(isIt);
    }
  });
});

describe("its discussion", () => {
  it("takes comments, replies and corrections", async () => {
    const page = await open(QUAY, { as: "ada" });
    await toDiscussion(page);
    await page.getByLabel("Your comment").fill("Is there a shower?");
    await page.getByRole("button", { name: "Comment", exact: true }).click();
    const mine = page.locator(".comment", { hasText: "Is there a shower?" });
    await mine.waitFor();
    expect(await page.getByLabel("Your comment").inputValue()).toBe("");

    await mine.getByRole("button", { name: "Reply" }).click();
    await page.getByLabel("Your reply").fill("A warm one?");
    await page.getByRole("button", { name: "Send the reply" }).click();
    await page.locator(".replies .comment", { hasText: "A warm one?" }).waitFor();

    await page.getByRole("button", { name: "More for the comment by Ada Okafor" }).first().click();
    await page.getByRole("button", { name: "Edit", exact: true }).click();
    await page.getByLabel("Your comment. Earlier texts stay readable.").fill("Is there a warm shower?");
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByText("Is there a warm shower?").waitFor();
    await expectAccessible(page);
  });

  it("keeps a comment that could not be sent", async () => {
    const page = await open(QUAY, { as: "omar" });
    await toDiscussion(page);
    await page.getByLabel("Your comment").fill("I have something to say.");
    await page.getByRole("button", { name: "Comment", exact: true }).click();

    await page.getByText("Moderators have muted you.").first().waitFor();
    expect(await page.getByLabel("Your comment").inputValue()).toBe("I have something to say.");
  });

  it("is reported by members and moderated by moderators", async () => {
    const page = await open(QUAY, { as: "ada" });
    await toDiscussion(page);
    await choose(page, "ليلى حداد", "Report");
    await giveReason(page, "I cannot read it.", "Report");
    await page.getByText("Thank you. The moderators will look at it.").waitFor();
    expect(JSON.stringify(Reflect.get(mock().data, "reports"))).toContain("I cannot read it.");

    const other = await open(QUAY, { as: "tomas" });
    await toDiscussion(other);
    await choose(other, "ليلى حداد", "Hide");
    await giveReason(other, "Please ask in the other thread.", "Hide");
    await other.getByText("A moderator hid this comment: Please ask in the other thread.").waitFor();
    await choose(other, "ليلى حداد", "Show again");
    await giveReason(other, "It was fine.", "Show again");
    await other.getByText("هل يمكن للأطفال السباحة أيضًا؟").waitFor();

    await other.getByRole("button", { name: "Close the discussion" }).click();
    await giveReason(other, "All has been said.", "Close the discussion");
    await other.getByText("Tomás Herrera closed the discussion:").waitFor();
    expect(await other.getByLabel("Your comment").count()).toBe(0);
    await expectAccessible(other);
  });
});
