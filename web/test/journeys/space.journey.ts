// Browser tests of finding, reading and joining a space.
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { invitation } from "../mock/community.mjs";
import { idOf } from "../mock/data.mjs";
import { expectAccessible, journey, TRANSLATIONS } from "./harness";
import { layoutShift, watchLayoutShifts } from "./layout-checks";

const { open, mock } = journey();

const title = (page: Page, name: string) => page.getByRole("heading", { name, exact: true, level: 1 }).waitFor();
const isFocused = (page: Page) => page.evaluate(() => document.activeElement?.tagName);
const SMALL = { viewport: { width: 320, height: 640 } };

describe("a visitor", () => {
  it("finds a space, and what it decides", async () => {
    const page = await open("/spaces");
    await page.getByRole("searchbox", { name: "Search by name" }).fill("harb");
    await page.getByText("1 public space is shown.").waitFor({ state: "attached" });
    await expectAccessible(page);
    await page.getByRole("link", { name: "Harbour Collective" }).click();

    await title(page, "Harbour Collective");
    await page.locator(".filters").getByRole("button", { name: "More" }).click();
    await page.getByRole("button", { name: "budget" }).click();
    await expect.poll(() => page.locator(".vote-card").count()).toBe(1);
    await page.getByRole("combobox", { name: "State" }).selectOption("Rejected");
    await page.getByText("No proposals match").waitFor();
    await expectAccessible(page);

    // The address says what is shown, so a reload shows the same.
    expect(page.url()).toContain("?label=budget&state=REJECTED");
    await page.reload();
    await page.getByText("No proposals match").waitFor();
    await page.getByRole("button", { name: "Show all" }).click();
    await expect.poll(() => page.locator(".vote-card").count()).toBeGreaterThan(1);
    expect(new URL(page.url()).search).toBe("");
  });

  it("reads the rules, the members and the log of moderators", async () => {
    const page = await open("/s/harbour");
    await page.getByRole("link", { name: "Rules" }).click();
    await page.getByText("A vote counts only if at least 25% of the members take part.").waitFor();
    await expectAccessible(page);
    await page.getByRole("link", { name: "Earlier rules" }).click();
    await page.getByText("These rules are no longer valid.").waitFor();
    await page.getByText("A vote counts only if at least 20% of the members take part.").waitFor();

    await page.getByRole("link", { name: "Members" }).click();
    await page.getByRole("heading", { name: "Proxy holders" }).waitFor();
    await page.locator("section").getByRole("cell", { name: "4", exact: true }).first().waitFor();
    await page.getByRole("searchbox").fill("lindqvist");
    await expect.poll(() => page.locator(".people tbody tr").count()).toBe(2);
    await expectAccessible(page);

    await page.getByRole("link", { name: "Log", exact: true }).click();
    await page.getByRole("link", { name: "What moderators did" }).click();
    await page.getByText("It names where a neighbour lives.").waitFor();
    await page.getByText("Mei Tanaka hid a comment by Omar Nasser.").waitFor();
    await expectAccessible(page);
  });

  it("sees the first proposal in the upper part of a laptop's screen, below a cover", async () => {
    const page = await open("/s/openmaps", { viewport: { width: 1280, height: 800 } });

    expect((await page.locator(".vote-card").first().boundingBox()).y).toBeLessThan(560);
  });

  it("gets the votes into a calendar", async () => {
    const page = await open("/s/harbour");
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.getByRole("button", { name: "Calendar" }).click();

    const link = page.getByRole("link", { name: "Add to my calendar" });
    expect(await link.getAttribute("href")).toMatch(/^webcal:.*calendar\?spaceId=/);
    await expectAccessible(page);
  });
});

describe("somebody new", () => {
  it("joins an open space and leaves it again, and the focus goes along", async () => {
    const page = await open("/s/openmaps", { as: "newcomer" });
    await page.getByRole("button", { name: "Join" }).click();
    await page.getByText("You are now a member of Open Maps Guild.").waitFor();
    await page.getByRole("link", { name: "Write a proposal" }).waitFor();
    await expect.poll(() => isFocused(page)).toBe("H1");

    await page.getByRole("button", { name: "My membership" }).click();
    await page.getByRole("button", { name: "Leave the space" }).click();
    await page.getByText("You can join again at any time.").waitFor();
    await expectAccessible(page);
    await page.getByRole("dialog").getByRole("button", { name: "Leave the space" }).click();

    await page.getByRole("button", { name: "Join" }).waitFor();
  });

  it("asks to join, and the page remembers it", async () => {
    const page = await open("/s/lindenhof", { as: "newcomer" });
    await page.getByRole("button", { name: "Ask to join" }).click();
    await page.getByLabel("A few words about you").fill("I live next door.");
    await expectAccessible(page);
    await page.getByRole("button", { name: "Send the request" }).click();
    await page.getByText(/You asked to join on/).waitFor();

    await page.reload();
    await page.getByRole("button", { name: "Withdraw" }).click();

    await page.getByRole("button", { name: "Ask to join" }).waitFor();
  });

  it("signs in before writing to those who decide", async () => {
    const page = await open("/s/lindenhof");
    await page.getByRole("button", { name: "Ask to join" }).click();
    await page.getByLabel("E-mail address").fill("newcomer@example.org");
    await page.getByRole("button", { name: "Use password" }).click();
    await page.getByLabel("Password").fill("seven gulls on a quiet pier");
    await page.keyboard.press("Enter");

    await page.getByLabel("A few words about you").waitFor();
  });

  it("accepts an invitation to a private space", async () => {
    const { data } = mock();
    const spaceId = idOf("lindenhof");
    Object.assign(data.spaces.find(({ id }) => id === spaceId) ?? {}, { visibility: "PRIVATE" });
    const offer = { role: "AUTHOR", message: "Wir freuen uns auf dich!", invitedBy: idOf("jonas") };
    data.invitations.push(
      invitation("newcomer", data.at, { kind: "ACCOUNT", userId: idOf("newcomer"), spaceId, ...offer }),
    );
    const page = await open("/s/lindenhof", { as: "newcomer" });
    await page.getByText("Jonas Weber invites you to join.").waitFor();
    await expectAccessible(page);

    await page.getByRole("button", { name: "Accept and join" }).click();

    await page.getByText("Author", { exact: true }).waitFor();
    await page.locator(".vote-card").first().waitFor();
  });

  it("hears that a space is only for members", async () => {
    const page = await open("/s/secret", { as: "newcomer" });

    await title(page, "We cannot show this space");
    await expectAccessible(page);
  });
});

describe("a founder", () => {
  it("founds a space from a template, and takes the first steps", async () => {
    const page = await open("/spaces/new", { as: "newcomer" });
    await page.getByRole("radio", { name: /Neighbourhood budget/ }).check();
    await page.getByText("Rules to start with").click();
    await page.getByText(/21 days/).waitFor();
    await page.getByLabel("Name").fill("Harbour!");
    expect(await page.getByRole("textbox", { name: "Address" }).inputValue()).toBe("harbour");
    await expectAccessible(page);
    await page.getByRole("button", { name: "Create the space" }).click();

    // The address is taken, and what was typed stays.
    await page.getByRole("link", { name: /Another space has this address/ }).click();
    await page.keyboard.type("-street");
    await page.getByRole("button", { name: "Create the space" }).click();

    await title(page, "Harbour! is ready");
    await page.getByRole("button", { name: "Make a link" }).click();
    await page.getByText("/register?invitation=").waitFor();
    await page.getByLabel("E-mail address or handle").fill("mei@example.org");
    await page.getByRole("button", { name: "Invite" }).click();
    await page.getByText("mei@example.org is invited").waitFor();
    await expectAccessible(page);

    await page.getByRole("link", { name: "To the space" }).click();
    await page.getByText("No proposals yet").waitFor();
    expect(await page.locator(".filters").count()).toBe(0);
    await page.getByText("Owner", { exact: true }).waitFor();
    await expectAccessible(page);
  });
});

describe("a member", () => {
  it("lets somebody vote for them, by keyboard alone, and takes the vote back", async () => {
    const page = await open("/s/harbour/vote", { as: "ada" });
    await page.getByText("Plus 10 by proxy").waitFor();
    await page.getByText("For the topic “budget”").waitFor();
    await expectAccessible(page);

    await page.getByRole("link", { name: "Give a proxy" }).press("Enter");
    await page.getByRole("button", { name: "Give proxy" }).press("Enter");
    await page.getByRole("link", { name: /Please choose a member/ }).press("Enter");
    await page.keyboard.type("tomas");
    await page.getByRole("button", { name: "Tomás Herrera" }).press("Enter");
    await page.getByRole("button", { name: "Remove Tomás Herrera" }).waitFor();
    expect(await page.getByText("No other member has this name.").count()).toBe(0);
    await expectAccessible(page);
    await page.getByRole("button", { name: "Give proxy" }).press("Enter");

    const card = page.locator(".card", { hasText: "For everything" }).filter({ hasText: "Tomás" });
    await card.getByRole("button", { name: "Revoke" }).press("Enter");
    await page.getByText("From the next vote on, you vote for yourself.").waitFor();
    await card.waitFor({ state: "detached" });
  });

  it("sees who somebody is in the space", async () => {
    const page = await open("/s/harbour/members", { as: "ada" });
    await page.getByRole("link", { name: "Mei Tanaka" }).first().click();

    await title(page, "Mei Tanaka");
    await page.getByText("Guardian").waitFor();
    await expectAccessible(page);
    await page.getByRole("link", { name: "Give a proxy" }).click();
    await page.getByRole("button", { name: "Remove Mei Tanaka" }).waitFor();
  });
});

describe("while it is loaded", () => {
  /** How far things move that were there already, as browsers measure it. */
  const watch = async (page: Page) => {
    await watchLayoutShifts(page);
    // Slow, and each answer by itself.
    let asked = 0;
    await page.route("**/api/**", async (route) => {
      await new Promise((done) => setTimeout(done, 200 + 70 * (asked++ % 4)));
      await route.continue();
    });
  };

  it.each([
    ["/s/harbour", undefined],
    ["/s/harbour", "ada"],
    ["/s/lindenhof", "newcomer"],
    ["/s/harbour/vote", "ada"],
    ["/s/harbour/members", "ada"],
    ["/spaces", "ada"],
    ["/u/mei?space=harbour", "ada"],
  ])("%s does not jump on a phone (%s)", async (path, as) => {
    const page = await open(path, { ...(as && { as }), viewport: { width: 360, height: 740 }, before: watch });

    await page.waitForLoadState("networkidle");
    expect(await layoutShift(page)).toBeLessThan(0.01);
  });
});

describe("on the smallest phone", () => {
  const PAGES = ["/spaces", "/spaces/new", "/s/harbour", "/s/harbour/members", "/s/harbour/rules", "/s/harbour/vote"];

  it.each(TRANSLATIONS)("every page fits in %s", async (locale) => {
    const page = await open("/", { as: "ada", locale, colorScheme: "dark", ...SMALL });
    for (const path of [...PAGES, "/s/harbour/vote/give", "/s/harbour/log", "/u/friederike?space=harbour"]) {
      await page.goto(path, { waitUntil: "networkidle" });
      await expectAccessible(page);
    }
  });
});
