// Counts the English words that the ten most used pages show on a phone, without the texts that people have written.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { journey } from "./harness";

const { open, mock } = journey();
const MOTION = `/p/${idOf("Open the north quay to swimmers in summer")}`;

/** So high that the parts which load near the reader all do. */
const viewport = { width: 360, height: 6000 };

function visibleWords(root, data) {
  const isForScreenReaders = (element) =>
    element !== null &&
    ((element.offsetWidth <= 1 && getComputedStyle(element).position === "absolute") ||
      isForScreenReaders(element.parentElement));
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const words = [];
  while (texts.nextNode()) {
    const { parentElement: parent, data: text } = texts.currentNode;
    const isShown = parent.checkVisibility({ visibilityProperty: true }) && !isForScreenReaders(parent);
    const isByPeople = parent.closest("[dir=auto], bdi") && data.includes(JSON.stringify(text.trim()).slice(1, -1));
    if (isShown && !isByPeople && !parent.closest(".avatar")) {
      words.push(...text.split(/\s+/).filter((word) => /\p{L}/u.test(word.replace(/-SNAPSHOT$/, ""))));
    }
  }
  return words;
}

it.each([
  ["the start page", 76, "/", "ada"],
  ["signing in", 16, "/", undefined],
  ["an invitation", 19, "/link#ACCEPT_INVITATION--newcomer", undefined],
  ["a space", 78, "/s/harbour", "ada"],
  ["its members", 54, "/s/harbour/members", "ada"],
  ["writing", 80, "/write?space=harbour", "ada"],
  ["a motion", 164, MOTION, "ada"],
  ["a choice among people", 145, `/p/${idOf("Elect a treasurer for the coming year")}`, "ada"],
  ["the ballot from a mail", 65, `${MOTION}/ballot#BALLOT--liam`, undefined],
  ["a result", 110, `/p/${idOf("Plant forty trees along the windward road")}`, "ada"],
])("%s has at most %i words and one notice", async (name, most, path, as) => {
  const pending = new Set();
  const before = async (page) => {
    page.on("request", (request) => request.url().includes("/stream") || pending.add(request));
    page.on("requestfinished", (request) => pending.delete(request));
    page.on("requestfailed", (request) => pending.delete(request));
  };
  const page = await open(path, { as, viewport, before });
  await page.locator("h1").waitFor();
  const isDialog = name === "signing in";
  if (isDialog) {
    await page.getByText("Sign in", { exact: true }).first().click();
    await page.locator("dialog[open] input").first().waitFor();
  }
  await expect.poll(async () => (await page.locator(".skeleton:visible").count()) + pending.size).toBe(0);

  const data = JSON.stringify(mock().data, (_, value) =>
    value instanceof Map ? [...value] : typeof value === "bigint" ? 0 : value,
  );
  const words = await page.locator(isDialog ? "dialog[open]" : "body").evaluate(visibleWords, data);

  expect(words.length, words.join(" ")).toBeLessThanOrEqual(most);
  expect(words.length, "the page is there").toBeGreaterThan(most / 3);
  expect(await page.locator(".notice:visible").count()).toBeLessThanOrEqual(1);
});
