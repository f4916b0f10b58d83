// Browser tests of the change log of a space, of minutes, and of the printed proposal.
import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();

async function saved(page, button) {
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: button }).click(),
  ]);
  const { blocks, ...rest } = JSON.parse((await readFile(await download.path(), "utf8")).replace("%PDF-1.7", ""));
  const of = (type) => blocks.filter((block) => block.type === type);
  return { ...rest, name: download.suggestedFilename(), of, all: JSON.stringify(blocks) };
}

it("leads from the notification of a cut weight to who cut it", async () => {
  const page = await open("/notifications", { as: "ada" });
  const news = page.getByRole("link", { name: "Your weight: 5 (was 1,250.5)" });
  await page.goto((await news.getAttribute("href")).replace(/^\/s\/[^/]+/, "/s/harbour"));

  const cards = page.locator(".cards .card");
  await expect
    .poll(() => cards.allTextContents())
    .toEqual([expect.stringMatching(/^Mei Tanaka set the weight of Ada.*Before1,250After5/)]);

  await page.getByRole("combobox", { name: "Show" }).selectOption("");
  await cards
    .filter({ hasText: /A vote set the role of Omar Nasser.BeforeMemberAfterGuardian/ })
    .getByRole("link")
    .waitFor();
  // Of the rules, only the sentences that differ.
  expect(await cards.filter({ hasText: "All rules after" }).locator("dd").count()).toBe(2);
  await expectAccessible(page);
});

it("saves the minutes of one vote with its numbers, hashes and address", async () => {
  const { proposals, log } = mock().data;
  const vote = proposals.find(({ title }) => title.startsWith("Plant forty trees"));
  const page = await open(`/p/${vote.id}`, { as: "ada" });

  const minutes = await saved(page, "Minutes as PDF");

  expect(minutes.name).toBe(`minutes-harbour-${vote.number}.pdf`);
  expect(minutes.of("SECTION")[0].text).toBe(`No. ${vote.number}: ${vote.title}`);
  expect(minutes.of("EMPHASIS")[0].text).toBe(await page.locator(".verdict h3").textContent());
  const rules = await page.locator(".points li").allTextContents();
  expect(minutes.of("LIST")[0].rows.flat()).toEqual(
    rules.map((rule) =>
      rule.startsWith("You can change") ? "Each ballot counts with the weight of its voter." : rule,
    ),
  );
  expect(
    minutes
      .of("FACTS")
      .flatMap(({ rows }) => rows)
      .map(([name]) => name),
  ).toEqual(expect.arrayContaining(["Entitled to vote", "Ballots", "Majority"]));
  expect(minutes.of("HASHES")[0].rows.flat()).toEqual(
    expect.arrayContaining([vote.rulesHash, log.checkpoint().split("\n")[2]]),
  );
  expect(minutes.of("QR_CODE")[0].rows[0][0]).toBe(`${page.url()}/check`);
  expect(minutes.all).toContain(vote.body.slice(0, 20));
  expect(minutes.of("PARAGRAPH").at(-1).text).toBe(`The signatures confirm the minutes of No. ${vote.number}.`);
  expect(minutes.of("SIGNATURES")).toHaveLength(1);
});

it("puts the chosen votes into one file, in the reader's language", async () => {
  const page = await open("/s/harbour", { as: "ada", locale: "de" });
  await page.getByRole("main").getByRole("button", { name: "Mehr", exact: true }).click();
  await page.getByText("Niederschrift").click();
  await page.getByText("Ort, Leitung und Namen").click();
  await page.getByLabel("Versammlungsleitung").fill("Olga Berg");
  const boxes = page.getByRole("checkbox", { name: /Plant forty|fish market|Repaint/ });
  await boxes.first().waitFor();
  for (const box of await boxes.all()) {
    await box.check();
  }
  await expectAccessible(page);

  const minutes = await saved(page, "Als PDF speichern");

  expect(minutes.of("SIGNATURES")[0].rows[1]).toEqual(["Versammlungsleitung", "Olga Berg"]);
  expect(minutes.all).toMatch(/selbst abgestimmt|Abgestimmt haben/);
  expect(minutes.language).toBe("de");
  expect(minutes.of("SECTION")).toHaveLength(3);
  expect(minutes.all).toContain("Stimmberechtigt");
  expect(minutes.all).not.toMatch(/undefined|\{\w+\}/);
});

it("prints a proposal in light colours, without what can only be pressed", async () => {
  const vote = mock().data.proposals.find(({ title }) => title.startsWith("Plant forty trees"));
  const page = await open(`/p/${vote.id}`, { as: "ada" });
  await page.locator(".verdict").waitFor();
  await page.evaluate(() => document.documentElement.setAttribute("data-theme", "dark"));

  // A browser sends this event before it prints, and emulating the medium does not.
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });

  const controls = page.locator(":is(button:not(.enlarge), nav, textarea):visible");
  expect(await controls.evaluateAll((all) => all.map((one) => one.outerHTML))).toEqual([]);
  expect(await page.locator(":is(h1, .verdict, .points, .timeline):visible").count()).toBe(4);
  const step = page.locator(".timeline [data-year]").first();
  expect(await step.evaluate((one) => getComputedStyle(one, "::after").content)).toMatch(/\(\d{4}\)/);
  expect(await page.locator(".verdict").evaluate((one) => getComputedStyle(one).printColorAdjust)).toBe("exact");
  expect(await page.locator("h1").evaluate((heading) => getComputedStyle(heading).color)).toBe("rgb(29, 39, 37)");
  const heading = page.locator(".verdict h3");
  expect(await heading.evaluate((one) => getComputedStyle(one).breakAfter)).toBe("avoid");
});
