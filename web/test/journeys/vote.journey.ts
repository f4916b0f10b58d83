// Browser tests of casting ballots, including lost responses, and of tallies and results.

import { readFile } from "node:fs/promises";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { SYSTEMS } from "../vote-fixtures.mjs";
import { expectAccessible, journey } from "./harness";
import { layoutShift, watchLayoutShifts } from "./layout-checks";
import { BALLOTS } from "./survey-ballots";

const { open, mock } = journey();
const PHONE = { viewport: { width: 320, height: 640 } };

/** The id of the proposal whose title has this. */
function proposal(title: string) {
  const found = mock().data.proposals.find((one) => one.title.includes(title));
  if (found === undefined) {
    throw new Error(`There is no proposal ${title}`);
  }
  return found;
}
/** Makes a vote of any system of it, with complete rules. */
function freeze(title: string, changes: object): void {
  const change = Reflect.get(mock().data, "freeze") as (vote: unknown, changes: object) => void;
  change(proposal(title), changes);
}
const QUAY = "north quay";
const pathOf = (title: string) => `/p/${proposal(title).id}`;
const stored = (page: Page) => page.getByRole("heading", { name: "Your vote counts" });
const adas = (title: string) => {
  const { data } = mock();
  const ada = data.people.find(({ handle }) => handle === "ada")?.id ?? "";
  return data.ballots.get(ada)?.get(proposal(title).id) as { choice: unknown; revision: number } | undefined;
};

/** Holds back what the vote reads until the rest of the page is there. Then only the vote can make it jump. */
async function loadVoteLast(page: Page) {
  const late = /\/(ballot|tally|stream|result|electorate)(\/|\?|$)/;
  const others = new Set<string>();
  let release = () => {};
  const isRest = new Promise<void>((done) => {
    release = done;
  });
  let asked = 0;
  page.on("request", (request) => {
    asked++;
    if (!late.test(request.url())) {
      others.add(request.url());
    }
  });
  page.on("requestfinished", (request) => others.delete(request.url()));
  await watchLayoutShifts(page);
  await page.route(late, (route) => isRest.then(() => route.continue()));
  const jumped = (): Promise<number> => layoutShift(page);
  /** Whether all other parts are painted. An answer can lead to the next request, so none may begin meanwhile. */
  const isRestPainted = async () => {
    const before = others.size === 0 ? asked : -1;
    await page.evaluate(async () => {
      for (let frame = 0; frame < 5; frame++) {
        await new Promise(requestAnimationFrame);
      }
    });
    return asked === before;
  };
  return { isRestPainted, release: () => release(), jumped };
}

describe("voting", () => {
  it("works by keyboard alone, shows what is stored, and can be changed", async () => {
    const page = await open(pathOf(QUAY), { as: "ada" });
    await page.getByText("Your vote weighs 12.").waitFor();
    await expectAccessible(page);

    await page.getByRole("button", { name: "Vote", exact: true }).press("Enter");
    await page.getByText("Please choose an option.").waitFor();
    await page.getByRole("radio", { name: "For" }).focus();
    await page.keyboard.press("ArrowDown");
    // Enter on an option casts nothing, so the one after it is stored.
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await page.keyboard.press("ArrowUp");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");

    await stored(page).waitFor();
    expect(adas(QUAY)).toMatchObject({ choice: 2, revision: 1 });
    await expect.poll(() => stored(page).evaluate((heading) => heading === document.activeElement)).toBe(true);
    await expectAccessible(page);

    await page.getByRole("button", { name: "Change my vote" }).click();
    await page.getByRole("radio", { name: "Abstain" }).check();
    await page.getByRole("button", { name: "Replace my vote" }).click();
    await page.getByText("changed, version 2").waitFor();
    expect(adas(QUAY)).toMatchObject({ choice: 3, revision: 2 });
  });

  it("leaves no doubt when the answer is lost: it counts once", async () => {
    const page = await open(pathOf(QUAY), { as: "ada" });
    await page.getByRole("radio", { name: "For" }).check();
    Object.assign(mock().data, { isDown: "after" });
    await page.getByRole("button", { name: "Vote", exact: true }).dblclick();

    await page.getByText("We do not know yet whether your vote was stored.").waitFor();
    await expectAccessible(page);
    await page.getByRole("button", { name: "Ask now" }).waitFor();
    Object.assign(mock().data, { isDown: false });

    // It is asked again without a press.
    await stored(page).waitFor();
    expect(adas(QUAY)).toMatchObject({ choice: 1, revision: 1 });
  });

  it("finds out after a reload that the vote did arrive", async () => {
    const page = await open(pathOf(QUAY), { as: "ada" });
    await page.getByRole("radio", { name: "For" }).check();
    Object.assign(mock().data, { isDown: "after" });
    await page.getByRole("button", { name: "Vote", exact: true }).click();
    await page.getByText("We do not know yet").waitFor();

    await page.reload();

    await stored(page).waitFor();
    expect(await page.evaluate(() => Object.keys(localStorage).filter((name) => name.includes("sent-ballot")))).toEqual(
      [],
    );
  });

  it("asks after a reload whether to send a vote that did not arrive", async () => {
    const page = await open(pathOf(QUAY), { as: "ada" });
    await page.getByRole("radio", { name: "Against" }).check();
    Object.assign(mock().data, { isDown: "before" });
    await page.getByRole("button", { name: "Vote", exact: true }).click();
    await page.getByText("We do not know yet").waitFor();
    await page.reload();
    await page.getByRole("heading", { name: "Your last vote did not arrive" }).waitFor();
    await expectAccessible(page);
    expect(adas(QUAY)).toBeUndefined();

    Object.assign(mock().data, { isDown: false });
    await page.getByRole("button", { name: "Yes, vote" }).click();

    await stored(page).waitFor();
    expect(adas(QUAY)).toMatchObject({ choice: 2, revision: 1 });
  });

  it("sends nothing without a connection, and keeps the choice", async () => {
    const page = await open(pathOf(QUAY), { as: "ada" });
    await page.getByRole("radio", { name: "For" }).check();
    const vote = page.getByRole("button", { name: "Vote", exact: true });
    await vote.waitFor();
    await page.context().setOffline(true);
    await vote.click();

    await page.getByText("You are offline, so your vote was not sent.").waitFor();
    await page.context().setOffline(false);
    await page.reload();
    await page.getByRole("radio", { name: "For", checked: true }).waitFor();
    expect(adas(QUAY)).toBeUndefined();
  });

  it("puts options in order by keyboard and by dragging", async () => {
    const page = await open(pathOf("Neuer Traktor"), { as: "ada" });
    for (const name of ["Teilen", "Kaufen", "Mieten"]) {
      await page.getByRole("button", { name, exact: true }).click();
    }
    await page.getByRole("button", { name: "Move Mieten up" }).press("Enter");
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.getAttribute("aria-label")))
      .toBe("Move Mieten up");
    await page.getByText("Mieten: place 2").waitFor({ state: "attached" });
    await expectAccessible(page);

    const items = page.locator(".ranked");
    const [grip, first] = [await items.nth(2).locator(".grip").boundingBox(), await items.first().boundingBox()];
    await page.mouse.move((grip?.x ?? 0) + 10, (grip?.y ?? 0) + 10);
    await page.mouse.down();
    await page.mouse.move((grip?.x ?? 0) + 10, (first?.y ?? 0) + 4, { steps: 8 });
    await page.mouse.up();

    expect(await items.locator(".label").allTextContents()).toEqual(["Kaufen", "Teilen", "Mieten"]);
  });

  it.each([
    ["a guest", undefined, QUAY],
    ["a member", "ada", QUAY],
    ["the result", "ada", "forty trees"],
  ])("does not jump while it is loaded: %s", async (_, as, title) => {
    for (const viewport of [
      { width: 360, height: 740 },
      { width: 1280, height: 900 },
    ]) {
      let load: Awaited<ReturnType<typeof loadVoteLast>> | undefined;
      const before = async (one: Page) => {
        load = await loadVoteLast(one);
      };
      const page = await open(pathOf(title), { ...(as && { as }), viewport, before });
      await page.locator(".vote.waiting").waitFor();
      await expect.poll(() => load?.isRestPainted()).toBe(true);
      const first = (await load?.jumped()) ?? 0;

      load?.release();
      await page.locator(".vote:not(.waiting)").waitFor();
      await page.waitForLoadState("networkidle");

      expect(((await load?.jumped()) ?? 1) - first, `${viewport.width} px`).toBeLessThan(0.01);
    }
  });

  it("tells guests and people without a vote why", async () => {
    const guest = await open(pathOf(QUAY));
    await guest.getByRole("link", { name: "Sign in to vote" }).waitFor();
    await expectAccessible(guest);

    const stranger = await open(pathOf(QUAY), { as: "newcomer" });
    await stranger.getByText("You have no vote here.").waitFor();
    await expectAccessible(stranger);
  });

  it("names the sides of a vote in the reader's language", async () => {
    const page = await open(pathOf(QUAY), { as: "ada", locale: "de" });

    await page.getByRole("radio", { name: "Dafür" }).check();
    await page.getByRole("button", { name: "Abstimmen", exact: true }).click();

    await page.locator(".chosen", { hasText: "Dafür" }).waitFor();
    await page.locator(".legend", { hasText: "Enthaltung" }).waitFor();
  });

  it("says that a delegate votes unless I do", async () => {
    const page = await open(pathOf(QUAY), { as: "mei" });

    await page.getByText("Your proxy is").waitFor();
    await page.getByText("Your own ballot overrides theirs.").waitFor();
  });
});

describe("the running count", () => {
  const ballots = (count: number) => `${count} have voted`;

  it("comes as a stream where the platform has one", async () => {
    Object.assign(mock().data, { hasStreams: true });
    const asked = [];
    const page = await open(pathOf(QUAY), {
      before: async (one) => one.on("request", (request) => asked.push(request.url())),
    });
    await page.getByText(ballots(32)).waitFor();

    const ada = await open(pathOf(QUAY), { as: "ada" });
    await ada.getByRole("radio", { name: "For" }).check();
    await ada.getByRole("button", { name: "Vote", exact: true }).click();

    await page.getByText(ballots(33)).waitFor();
    expect(asked.flatMap((url) => /\/(stream|tally)$/.exec(url)?.[1] ?? [])).toEqual(["stream"]);
  });

  it("is asked for again and again where there is no stream", async () => {
    const page = await open(pathOf(QUAY));
    await page.getByText(ballots(32)).waitFor();
    const { data } = mock();
    const ballot = { choice: 1, castAt: data.at(0) };
    data.ballots.set(data.people[0]?.id ?? "", new Map([[proposal(QUAY).id, ballot]]));

    await page.getByText(ballots(33)).waitFor();
  });

  it("stays hidden where the rules want it", async () => {
    freeze(QUAY, { rules: { visibility: "HIDDEN_UNTIL_CLOSE" } });
    const asked: string[] = [];
    const before = async (one: Page) => one.on("request", (request) => asked.push(request.url()));
    const page = await open(pathOf(QUAY), { as: "ada", before });

    await page.getByText("The count stays hidden until the vote closes").waitFor();
    expect(asked.filter((url) => /\/(stream|tally)$/.test(url))).toEqual([]);
    expect(await page.getByText("Who voted how").count()).toBe(0);
    await expectAccessible(page);
  });
});

describe.each(SYSTEMS)("%s", (system) => {
  const [press, choice] = BALLOTS[system];
  const TITLE = "footpath survey";

  it("has a ballot that fits on the smallest phone", async () => {
    freeze(TITLE, { system, rules: system === "stv" ? { method: { seats: "2" } } : {} });
    const page = await open(pathOf(TITLE), { as: "ada", ...PHONE });

    await page.getByText("Your vote weighs").waitFor();
    await expectAccessible(page);

    await press(page);
    await expectAccessible(page);
    if (!["basic", "optimistic", "single-choice", "approval"].includes(system)) {
      await page.getByRole("button", { name: "Continue to step 2 of 2" }).click();
      await page.getByRole("heading", { name: "Not cast yet. This will be stored" }).waitFor();
    }
    await page.getByRole("button", { name: "Vote", exact: true }).click();

    await stored(page).waitFor();
    expect(adas(TITLE)?.choice).toEqual(choice);
  });

  it("has a result that explains itself, and that the browser can count again", async () => {
    const changes = { system, state: "COMPLETED", rules: system === "stv" ? { method: { seats: "2" } } : {} };
    freeze(TITLE, changes);
    const page = await open(pathOf(TITLE), { locale: "ar", colorScheme: "dark", ...PHONE });
    await page.locator(".verdict").waitFor();
    await expectAccessible(page);

    await page.goto(`${pathOf(TITLE)}/check`);
    await page.getByRole("button", { name: "افرز جميع الأصوات" }).click();
    await page.getByText("توصل متصفحك إلى النتيجة نفسها").waitFor();
    expect(await page.locator(".findings .right").count()).toBe(7);
    expect(await page.locator(".findings .wrong").count()).toBe(0);
    await expectAccessible(page);
  });
});

describe("a receipt", () => {
  const TREES = "forty trees";

  it("is a file that proves the vote, unless somebody changes it", async () => {
    const page = await open(pathOf(TREES), { as: "ada" });
    await page.getByText("How you voted").click();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save the receipt" }).click();
    const file = await download;
    const text = await readFile(await file.path(), "utf8");
    expect(file.suggestedFilename()).toMatch(/^receipt-\d+-1\.json$/);

    await page.getByRole("link", { name: "Check the result" }).click();
    const field = page.getByLabel("The file of your receipt");
    await field.setInputFiles({ name: "receipt.json", mimeType: "application/json", buffer: Buffer.from(text) });
    await page.getByText("The ballot on this receipt was counted.").waitFor();
    expect(await page.locator(".findings .wrong").count()).toBe(0);
    await expectAccessible(page);

    const changed = text.replace('"choice":1', '"choice":2');
    await field.setInputFiles({ name: "changed.json", mimeType: "application/json", buffer: Buffer.from(changed) });
    await page.locator(".findings .wrong", { hasText: "The receipt was changed." }).waitFor();
    expect(await page.locator(".ballot-paper").count()).toBe(0);

    await field.setInputFiles({ name: "cat.json", mimeType: "application/json", buffer: Buffer.from("[]") });
    await page.getByText("This file is not a receipt.").waitFor();
  });
});
