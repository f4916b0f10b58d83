// What the pages of a proposal and of a space show without a click.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { journey } from "./harness";

const { open, mock } = journey();
const QUAY = idOf("Open the north quay to swimmers in summer");
const BUDGET = "## Budget\n\nWe pay twice.\n\n| what | sum |\n|---|---|\n| Docs | 10 |\n| Bridge | 20 |";
const PHONE = { width: 360, height: 640 };

function rewrite(changes) {
  const { data } = mock();
  data.freeze(
    data.proposals.find(({ id }) => id === QUAY),
    changes,
  );
}
const isCut = (page) => page.locator(".proposal-text").evaluate((box) => box.scrollHeight > box.clientHeight + 1);

it("a wide screen has the whole text beside the ballot, four facts, and the app's typeface", async () => {
  rewrite({
    body: `${BUDGET}\n\n`.repeat(4),
    rules: { quorum: { base: "TURNOUT", numerator: "1", denominator: "40", comparison: "GE" } },
  });
  const page = await open(`/p/${QUAY}`, { as: "ada", viewport: { width: 1280, height: 900 } });
  await page
    .locator(".key-facts")
    .getByText(/2\W* members\W*, reached/)
    .waitFor();

  const [text, vote] = [await page.locator(".proposal-text").boundingBox(), await page.locator("#vote").boundingBox()];
  expect([await isCut(page), vote.x > text.x + text.width, vote.y]).toEqual([false, true, text.y]);
  expect(await page.locator(".key-facts dt").allTextContents()).toEqual(["Who", "Until", "Majority", "Quorum"]);
  expect(await page.locator("aside .points").isVisible()).toBe(false);
  const loaded = () => [...document.fonts].filter(({ status }) => status === "loaded").map(({ family }) => family);
  expect(await page.evaluate(loaded)).toEqual([expect.stringContaining("Figtree")]);
});

it("a phone shows a short text in full", async () => {
  rewrite({ body: BUDGET });
  const page = await open(`/p/${QUAY}`, { viewport: PHONE });

  expect(await isCut(page)).toBe(false);
});

it("a phone begins a space with the vote that closes first, its count, and whether I have voted", async () => {
  rewrite({ endsAt: new Date(Date.now() + 600_000).toISOString() });
  const page = await open("/s/harbour", { as: "ada", viewport: PHONE });
  const row = page.locator(".vote-card").first();
  await row.getByText("Vote now").waitFor();

  const { y, height } = await row.boundingBox();
  expect(y + height).toBeLessThan(PHONE.height);
  expect(await row.locator("a").getAttribute("href")).toBe(`/p/${QUAY}`);
  expect(await row.locator(".count-bar rect").count()).toBe(3);
});

it("the common methods come first, and publishing ends with the link to share", async () => {
  const page = await open("/write?space=harbour", { as: "ada" });
  await page.getByLabel("Other", { exact: true }).check();
  expect((await page.locator("optgroup").first().locator("option").allTextContents()).join()).toMatch(
    /^Single choice,Weighted.*,Approval.*,Ranked choice,Quadratic$/,
  );
  await page.locator("[name=template][value=basic]").check();
  await page.getByLabel("Question").fill("Paint the boathouse");
  await page.getByRole("button", { name: "Publish" }).click();

  await page
    .locator(".notice", { hasText: /Published\..*people can vote/ })
    .getByText("Share link")
    .waitFor();
});

it("the way to a meeting offers the spaces that one runs already", async () => {
  const page = await open("/spaces/new?for=meeting", { as: "ada" });

  expect(await page.locator(".notice").getByText("Harbour Collective").getAttribute("href")).toBe(
    "/s/harbour/meetings/new",
  );
});
