// Browser tests of reaching the ballot on a phone, and of going on to the next vote.
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { expectAccessible, journey, PASSWORD } from "./harness";

const { open, mock } = journey();
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true };
const QUAY = "Open the north quay to swimmers in summer";
const TRACTOR = "Neuer Traktor: kaufen, mieten oder mit dem Nachbarhof teilen?";
const NOT_FOUND = { type: "urn:rechain-dao:problem:not-found", title: "", status: 404, detail: "", code: "not-found" };

const ballotOf = (title: string) => `/p/${idOf(title)}#vote`;
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const stored = (page: Page) => page.getByRole("heading", { name: "Your vote counts" }).waitFor();
const find = <T extends { id: string }>(all: T[], name: string) => all.find(({ id }) => id === idOf(name)) as T;
const freeze = (title: string, changes: object) =>
  Reflect.get(mock().data, "freeze")(find(mock().data.proposals, title), changes);
const setWeight = (handle: string, weight: string) => Object.assign(find(mock().data.people, handle), { weight });

async function expectInView(element: Locator): Promise<void> {
  const isInView = () =>
    element.evaluate(
      (one) => one.getBoundingClientRect().top >= 0 && one.getBoundingClientRect().bottom <= innerHeight,
    );
  await expect.poll(isInView, { timeout: 10_000 }).toBe(true);
}

describe("a link to the ballot", () => {
  it("needs two more taps and no scrolling, and leads on to the next vote", async () => {
    setWeight("tomas", "1");
    const page = await open(ballotOf(QUAY), { as: "tomas", ...PHONE });
    await expectInView(button(page, "Vote"));
    await expectInView(page.locator(".vote-subject", { hasText: QUAY }));
    await expectInView(page.getByText("Changeable until the end.").first());
    expect(await page.getByText("Your vote weighs").count()).toBe(0);

    await page.getByRole("radio", { name: "For" }).tap();
    await button(page, "Vote").tap();

    await stored(page);
    const waiting = mock().data.proposals.filter(
      ({ state, spaceId }) => state === "ACTIVE" && spaceId !== idOf("bakery"),
    );
    await page.getByRole("link", { name: `Next: ${waiting.length - 1} more votes wait for you` }).tap();
    await expectInView(page.getByRole("checkbox", { name: "Kohlrabi" }));
    await expectAccessible(page);
  });

  it("leads to the space after the last vote, and shows who voted how", async () => {
    const { proposals } = mock().data;
    proposals.splice(0, proposals.length, find(proposals, QUAY));
    const page = await open(ballotOf(QUAY), { as: "ada", ...PHONE });
    await page.getByRole("radio", { name: "Against" }).tap();
    await page.getByText("Add a reason").tap();
    await page.getByLabel("Why? (optional)").fill("The ferry turns there.");
    await button(page, "Vote").tap();
    await stored(page);

    await page.getByText("Who voted how").tap();
    await page.locator(".public-ballot", { hasText: "The ferry turns there." }).waitFor();
    expect(await page.getByRole("link", { name: /^Go to / }).getAttribute("href")).toBe("/s/harbour");
  });

  it.each(["PUBLIC", "PRIVATE"])("asks a guest to sign in, and then shows the ballot: %s", async (visibility) => {
    const before = (one: Page) =>
      one.route(`**/api/v1/proposals/${idOf(QUAY)}`, (route) =>
        visibility === "PRIVATE" && !route.request().headers().authorization
          ? route.fulfill({ status: 404, contentType: "application/problem+json", json: NOT_FOUND })
          : route.continue(),
      );
    const page = await open(ballotOf(QUAY), { before, ...PHONE });
    await expectInView(page.getByRole("link", { name: "Sign in to vote" }));
    await expectAccessible(page);

    await page.getByRole("link", { name: "Sign in to vote" }).tap();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("E-mail address").fill("tomas@example.org");
    await dialog.getByRole("button", { name: "Use password" }).click();
    await dialog.getByLabel("Password", { exact: true }).fill(PASSWORD);
    await dialog.getByRole("button", { name: "Sign in", exact: true }).tap();

    await dialog.waitFor({ state: "detached" });
    await expectInView(page.getByRole("radio", { name: "Abstain" }));
  });
});

const NAMES = ["Amara Diallo", "Bruno Costa", "Chen Wei", "Dana Levi", "Emil Novak"];
const LONG_TEXT = "The board serves for two years. ".repeat(80);
const ELECTION = {
  system: "approval",
  choices: NAMES,
  votes: [],
  rules: { method: { seats: "2", mostApprovals: "2", none: true } },
  body: [LONG_TEXT, ...NAMES.map((name) => `## ${name}\n\nI am ${name}. ${LONG_TEXT}`)].join("\n\n"),
};

it.each([
  ["a motion with the longest title", "en", { title: "Hafenordnung ".repeat(15), body: LONG_TEXT }],
  ["an election", "de", ELECTION],
  ["an election", "ar", ELECTION],
])("begins the ballot of %s on the first screen, in %s", async (_, locale, changes) => {
  freeze(QUAY, changes);
  const page = await open(`/p/${idOf(QUAY)}`, { as: "ada", locale, ...PHONE });

  await expectInView(page.locator(".ballot .choice").first());
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await page.locator(".read-more").tap();
  await expect.poll(async () => (await page.locator(".proposal-text").boundingBox())?.height).toBeGreaterThan(740);
});

describe("an election", () => {
  const cast = () => mock().data.ballots.get(idOf("ada"))?.get(idOf(QUAY))?.choice;
  const box = (page: Page, name: string) => page.getByRole("checkbox", { name });

  it("unfolds a statement in its row, and casts a blank ballot only if that is ticked", async () => {
    freeze(QUAY, ELECTION);
    const page = await open(ballotOf(QUAY), { as: "ada", ...PHONE });
    await button(page, "About Chen Wei").tap();
    await page.locator(".ballot").getByText("I am Chen Wei.").waitFor();
    await expectAccessible(page);
    await box(page, "Chen Wei").check();
    await box(page, "Chen Wei").uncheck();
    await button(page, "Vote").tap();
    await page.getByText("Please choose at least one option.").waitFor();

    await box(page, "Chen Wei").check();
    await box(page, "Blank ballot").check();
    await button(page, "Vote").tap();

    await stored(page);
    expect(cast()).toEqual([]);
  });

  it("takes the tick from a candidate who withdraws, and from No once a candidate has one", async () => {
    freeze(QUAY, { ...ELECTION, choices: [...NAMES, "None of them"], rules: { ...ELECTION.rules, defaultOption: {} } });
    const page = await open(ballotOf(QUAY), { as: "ada", ...PHONE });
    for (const name of ["None of them", "Bruno Costa", "Dana Levi"]) {
      await box(page, name).check();
    }

    await button(page, "Withdraw a candidate").tap();
    await page.getByLabel("Who withdraws?").selectOption("Bruno Costa");
    await button(page, "Withdraw").tap();
    await page.getByRole("checkbox", { name: "Bruno Costa Withdrawn", disabled: true }).waitFor();
    await button(page, "Vote").tap();

    await stored(page);
    expect(cast()).toEqual([4]);

    await button(page, "Withdraw a candidate").tap();
    await page.getByLabel("Who withdraws?").selectOption("Dana Levi");
    await button(page, "Withdraw").tap();
    await page.locator(".chosen").getByText("Dana Levi (Withdrawn)").waitFor();
  });
});

it.each([
  ["PUBLIC", "PUBLIC_LIVE", /^Your name and choice are public/],
  ["UNLISTED", "HIDDEN_UNTIL_CLOSE", /^After the end, anyone with the link/],
  ["PRIVATE", "PUBLIC_LIVE", /^Members see how you vote/],
])("says who sees the choice: %s, %s", async (ofSpace, visibility, sentence) => {
  Object.assign(find(mock().data.spaces, "harbour"), { name: "Sailors", visibility: ofSpace });
  freeze(QUAY, { rules: { visibility, changeOfVote: "NONE" } });
  const page = await open(ballotOf(QUAY), { as: "ada", ...PHONE });

  await page.locator(".my-vote").getByText(sentence).waitFor();
  await page.getByText("Your vote is final").waitFor();
});

it("offers none of the options as a choice, and says when the vote has closed", async () => {
  freeze(TRACTOR, { system: "approval", rules: { method: { none: true } } });
  const page = await open(ballotOf(TRACTOR), { as: "ada", ...PHONE });
  await page.getByLabel("None of them").tap();

  Object.assign(find(mock().data.proposals, TRACTOR), { state: "TALLYING" });
  await button(page, "Vote").tap();

  await page.getByText("The vote is not open any more.").waitFor();
});

it("ranks by Enter alone, and goes back from the review to the form", async () => {
  const page = await open("/imprint", { as: "ada", ...PHONE });
  await page.goto(ballotOf(TRACTOR));
  await button(page, "Mieten").press("Enter");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await button(page, "Continue to step 2 of 2").tap();
  await page.getByRole("heading", { name: "Not cast yet" }).waitFor();
  await expectAccessible(page);

  await page.goBack();
  await page.locator(".ranked").first().waitFor();
  expect(await page.locator(".ranked .label").allTextContents()).toEqual(["Mieten", "Teilen", "Kaufen"]);

  await button(page, "Continue to step 2 of 2").tap();
  await button(page, "Vote").tap();
  await stored(page);
  await expect.poll(() => page.evaluate(() => history.state?.isReview)).toBeUndefined();
  await page.goBack();
  expect(page.url()).toContain("/imprint");
});

/** The words in options and buttons that are broken across lines, and what leaves the window. */
function flawsOfLayout(): string[] {
  const broken = [...document.querySelectorAll(".my-vote :is(.choice, .label, .chosen, .button, .share)")].flatMap(
    (one) => {
      const walker = document.createTreeWalker(one, NodeFilter.SHOW_TEXT);
      const words: string[] = [];
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        for (const { 0: word, index } of node.textContent?.matchAll(/\p{L}{2,12}/gu) ?? []) {
          const range = new Range();
          range.setStart(node, index);
          range.setEnd(node, index + word.length);
          words.push(...(range.getClientRects().length > 1 ? [word] : []));
        }
      }
      return words;
    },
  );
  const outside = [...document.querySelectorAll("main *:not(svg *)")].filter(
    (one) => one.getBoundingClientRect().right > innerWidth && one.closest(".vote > :not(:first-child)") === null,
  );
  return [...broken, ...outside.map((one) => one.outerHTML.slice(0, 80))];
}

it.each(["single-choice", "budget", "weighted", "score", "schulze"])(
  "has room for German at twice the size and a weight of 25 digits: %s",
  async (system) => {
    setWeight("ada", "1234567890000000000000000");
    const method = { budget: { costs: ["1234567890000000000000000", "2", "3"] }, schulze: { equal: true } }[system];
    freeze(TRACTOR, { system, choices: ["Enthaltung", "Nachbarhof", "Mieten"], rules: method ? { method } : {} });
    const page = await open(ballotOf(TRACTOR), { as: "ada", locale: "de", ...PHONE });
    await page.evaluate(() => document.documentElement.style.setProperty("font-size", "200%"));
    const controls = ".ballot :is([type=radio], [type=checkbox], [type=range], .add, .stepper button:last-child)";
    await page.locator(controls).first().click();
    expect(await page.evaluate(flawsOfLayout)).toEqual([]);

    if (system !== "single-choice") {
      await button(page, "Weiter zu Schritt 2 von 2").tap();
      await page.locator(".ballot-paper").waitFor();
      expect(await page.evaluate(flawsOfLayout)).toEqual([]);
    }
    await button(page, "Abstimmen").tap();
    await page.locator(".next-vote a").waitFor();
    expect(await page.evaluate(flawsOfLayout)).toEqual([]);
  },
);
