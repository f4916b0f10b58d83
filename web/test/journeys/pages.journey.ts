// Opens every route of main.tsx, so that no page is without a check of its accessibility and its layout.
import { describe, expect, it } from "vitest";
import notFound from "../../src/i18n/not-found.de.json";
import { pagePaths } from "../../tools/sources.mjs";
import { idOf } from "../mock/data.mjs";
import { withProposalDefaults } from "../mock/proposal-examples.mjs";
import { applyBrand, BRAND } from "./brand-fixture";
import { DEV_SITE } from "./global-setup";
import { expectAccessible, journey } from "./harness";
import { giveHugeWeights, largeTextDefects, mixedButtons } from "./layout-checks";

/** German has the longest words. */
const VISIT = { as: "ada", locale: "de", viewport: { width: 320, height: 640 } };
const FOR_DEVELOPERS = ["/parts"];

const DRAFT = { id: idOf("draft"), spaceId: idOf("harbour"), authorId: idOf("ada"), title: "Lend the canoes" };
const EXAMPLES = [
  ["/write/:id", `/write/${DRAFT.id}`],
  ["/m/:id", `/m/${idOf("meeting")}`],
  [":id", idOf("Plant forty trees along the windward road")],
  [":slug", "harbour"],
  [":handle", "mei"],
  [":who", idOf("ada")],
];
const { imprint } = BRAND.texts;
const withLegalTexts = (page) => applyBrand(page, { texts: { imprint, privacy: imprint, terms: imprint } });

async function headingOf(page) {
  await page.waitForLoadState("networkidle");
  return page.getByRole("heading", { level: 1 }).first().textContent();
}

/** The app draws the page anew, and reads its data again. */
async function switchToArabic(page) {
  const pending = new Set();
  page.on("request", (request) => request.url().endsWith("/stream") || pending.add(request));
  page.on("requestfinished", (request) => pending.delete(request));
  page.on("requestfailed", (request) => pending.delete(request));
  await page.locator(".header button[lang=ar]").dispatchEvent("click");
  await page.locator("html[lang=ar] h1").first().waitFor();
  await expect.poll(() => pending.size, { interval: 20 }).toBe(0);
}

describe("on the smallest phone", () => {
  const { open, mock } = journey();

  it.each(pagePaths().filter((path) => !FOR_DEVELOPERS.includes(path)))(
    "%s is accessible and bears large text",
    async (path) => {
      const { data } = mock();
      giveHugeWeights(data);
      const times = { startsAt: null, endsAt: data.at(200), publishedAt: null };
      data.proposals.push(withProposalDefaults({ ...DRAFT, ...times, state: "DRAFT", rules: null }, data.at));
      const address = EXAMPLES.reduce((filled, [place, example]) => filled.replace(place, example), path);
      expect(address, "EXAMPLES has a value for each parameter").not.toContain(":");

      const page = await open(address, { ...VISIT, before: withLegalTexts });

      expect((await headingOf(page)) === notFound.title, "the page says that there is nothing").toBe(
        path === "/not-found",
      );
      expect(new URL(page.url()).pathname).toBe(address);
      expect(await page.locator(".notice.danger[role=alert]").allTextContents()).toEqual([]);
      await expectAccessible(page);
      expect.soft(await mixedButtons(page), "buttons of different sizes").toEqual([]);
      expect.soft(await largeTextDefects(page), "large text in German").toEqual([]);
      await switchToArabic(page);
      expect.soft(await largeTextDefects(page), "large text in Arabic").toEqual([]);
    },
  );
});

describe("for developers", () => {
  const { open } = journey({ site: DEV_SITE });

  it.each(FOR_DEVELOPERS)("%s is accessible", async (path) => {
    const page = await open(path, { locale: "de" });

    expect(await headingOf(page)).not.toBe(notFound.title);
    // It shows several results, whose tables have the same name. The page of a proposal has one.
    await expectAccessible(page, { except: ["landmark-unique"] });
  });
});
