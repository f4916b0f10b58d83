// Browser tests of the cards that show votes in lists.
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { PHONE } from "../launch-browser.mjs";
import { idOf } from "../mock/data.mjs";
import { ApiError } from "../mock/server.mjs";
import { journey } from "./harness";

const { open, mock } = journey();

const QUAY = "Open the north quay to swimmers in summer";
const TREES = "Plant forty trees along the windward road";
const SUMMARIES = "**/vote-summaries?*";

const proposal = (title: string) => mock().data.proposals.find(({ id }) => id === idOf(title));
const card = (page: Page, title: string) => page.locator(".vote-card", { hasText: title }).first();
const linesOf = (page: Page, title: string) => card(page, title).locator(".card-line > span").allTextContents();
const plain = (lines: string[]) => lines.map((line) => line.replace(/[\u2068\u2069]/g, "").replace(/\s+/g, " "));

/** A vote for or against by Mei, with a quorum of people. */
function vote(title: string, votes: number[], rules = {}) {
  const quorum = { base: "TURNOUT", amount: "20", comparison: "GE" };
  const changes = { system: "basic", choices: ["For", "Against", "Abstain"], authorId: idOf("mei"), votes };
  mock().data.freeze(proposal(title), { ...changes, rules: { quorum, ...rules } });
}

describe("a card", () => {
  it("shows state, turnout, quorum, the leader or the result, and whether I voted", async () => {
    vote(QUAY, [0, 12, 0]);
    vote(TREES, [29, 0, 0]);
    const page = await open("/s/harbour", { as: "ada" });

    await expect
      .poll(async () => plain(await linesOf(page, QUAY)))
      .toEqual(["Vote now", "12/55", "60% of quorum", "Leading: Against"]);
    expect(await card(page, TREES).locator(".badge").textContent()).toBe("Accepted");
    await card(page, QUAY).getByRole("img", { name: "12 of 55 voted" }).waitFor();
    await page.locator(".card-line").getByText("Voted", { exact: true }).first().waitFor();
    expect(await page.locator(".entries", { hasText: QUAY }).locator("h2").textContent()).toBe("Open");
  });

  it.each(["/", "/me", "/s/harbour"])(
    "on %s names who was elected, and never says that an election is accepted",
    async (path) => {
      mock().data.freeze(proposal(TREES), {
        system: "single-choice",
        choices: ["Ann", "Bo"],
        votes: [29, 1],
        rules: {},
      });
      const page = await open(path, { as: "ada" });

      await card(page, TREES).getByText("Result: Ann").waitFor();
      expect(await card(page, TREES).locator(".badge").textContent()).toBe("Closed");
    },
  );

  it("has the logo of its space on the start page", async () => {
    const page = await open("/", { as: "ada" });

    await expect.poll(() => card(page, "footpath survey").locator(".space-logo img").count()).toBe(1);
  });

  it("measures a quorum in whole people", async () => {
    vote(QUAY, [1, 0, 0], { quorum: { base: "TURNOUT", numerator: "1", denominator: "40", comparison: "GE" } });
    const page = await open("/s/harbour");

    await expect.poll(async () => plain(await linesOf(page, QUAY))).toContain("50% of quorum");
  });

  it("tells nothing of a hidden tally", async () => {
    vote(QUAY, [0, 12, 0], { visibility: "HIDDEN_UNTIL_CLOSE" });
    const page = await open("/s/harbour");

    await expect.poll(async () => plain(await linesOf(page, QUAY))).toEqual(["Count hidden"]);
  });

  it("stays usable if the figures do not come", async () => {
    const body = JSON.stringify(new ApiError(500, "internal-error").answer);
    const before = (page: Page) =>
      page.route(SUMMARIES, (route) => route.fulfill({ status: 500, contentType: "application/problem+json", body }));
    const page = await open("/s/harbour", { before });

    await card(page, QUAY).getByRole("link").waitFor();
    expect(await page.getByRole("alert").allTextContents()).not.toContainEqual(expect.stringMatching(/\w/));
  });
});

it.each([
  ["/s/harbour", 1],
  ["/me", 1],
  ["/me/written", 1],
  ["/u/mei", 1],
])("%s asks once for each of its %i lists, and no card moves", async (path, lists) => {
  vote(QUAY, [3, 12, 0]);
  proposal(TREES).authorId = idOf("ada");
  let asked = 0;
  const { promise: isAllowed, resolve: allow } = deferred();
  const before = (page: Page) =>
    page.route(SUMMARIES, async (route) => {
      asked++;
      await isAllowed;
      await route.continue();
    });
  const page = await open(path, { as: "ada", locale: "de", ...PHONE, before });
  const boxes = () => page.locator(".vote-card").evaluateAll((all) => all.map((one) => one.clientHeight));
  await expect.poll(() => page.locator("ul:has(.vote-card)").count()).toBeGreaterThanOrEqual(lists);
  const empty = await boxes();

  allow();

  await expect.poll(() => page.locator(".card-line:empty").count()).toBe(0);
  expect(await boxes()).toEqual(empty);
  const isCut = (all: Element[]) =>
    all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent);
  expect(await page.locator(".card-line > .fact").evaluateAll(isCut)).toEqual([]);
  expect(asked).toBeLessThanOrEqual(lists);
});

function deferred() {
  let resolve = () => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}
