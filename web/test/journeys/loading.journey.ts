// Browser tests of preloading a page's code, data and first picture.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { PHONE } from "../launch-browser.mjs";
import { journey } from "./harness";

const { open, mock } = journey();
const survey = () => `/p/${mock().data.proposals.find(({ title }) => title.startsWith("Fund two seasons"))?.id}`;

/** Opens a page, and holds back a file of it until the page has asked for `awaited`. Returns the paths of all requests. */
async function openWithout(path: string, held: RegExp, awaited: RegExp) {
  const asked: string[] = [];
  const before = async (page: Page) => {
    page.on("request", (request) => asked.push(new URL(request.url()).pathname));
    const request = page.waitForRequest(awaited);
    await page.route(held, (route) => request.then(() => route.continue()));
  };
  return { page: await open(path, { ...PHONE, before }), asked };
}

it.each([
  ["a proposal", survey, /\/api\/v1\/proposals\/[\w-]+$/],
  ["a space", () => "/s/harbour", /\/api\/v1\/spaces\/harbour\/overview$/],
])("asks for %s before the app is there, and only once", async (_, path, address) => {
  const { page, asked } = await openWithout(path(), /\/assets\/main-\w+\.js$/, address);
  await page.getByRole("heading", { level: 1, name: /^(Fund two seasons|Harbour Collective)/ }).waitFor();

  expect(asked.filter((one) => address.test(one))).toHaveLength(1);
});

it.each([
  ["the first picture of a proposal", survey, "proposal", ".prose img"],
  ["the cover of a space", () => "/s/openmaps", "space", ".cover img"],
])("asks for %s before the page is there, in the width that it shows", async (_, path, file, picture) => {
  const { page, asked } = await openWithout(path(), new RegExp(`/assets/${file}-\\w+\\.js$`), /\/images\//);
  const shown = page.locator(picture).first();
  const source = () => shown.evaluate((image: HTMLImageElement) => image.currentSrc.replace(location.origin, ""));

  await expect.poll(source).toMatch(/^\/images\//);
  expect(await source()).toBe(asked.find((one) => one.startsWith("/images/")));
});

it("shows placeholders if the answer is late", async () => {
  const before = (page: Page) => page.route(/\/api\/v1\/proposals\/[\w-]+$/, () => {});
  const page = await open(survey(), { before });

  await page.locator(".waiting").waitFor();
  expect(await page.getByRole("heading", { level: 1 }).textContent()).toBe("Proposal");
});

it("tells the exact time to people who point at a relative one", async () => {
  const page = await open(survey());
  const time = page.locator(".proposal-facts time");
  await time.hover();

  await expect.poll(() => time.getAttribute("title")).toMatch(/\d:\d\d/);
});

it("loads the files of a page before the app has asked for them", async () => {
  const page = await open("/s/harbour", { locale: "de" });
  await page.getByRole("heading", { level: 1 }).waitFor();

  const { ahead, loaded } = await page.evaluate(() => ({
    ahead: [...document.querySelectorAll<HTMLLinkElement>("link[rel=modulepreload]")].map((link) => link.href),
    loaded: (performance.getEntriesByType("resource") as (PerformanceResourceTiming & { responseStatus: number })[])
      .filter((file) => file.responseStatus === 200)
      .map((file) => file.name),
  }));
  const names = ahead.map((address) => /([\w.-]+)-\w{8}\.js$/.exec(address)?.[1]);
  // Its own file, its words, and those of every page.
  expect(names).toEqual(expect.arrayContaining(["space", "space.de", "common.de"]));
  expect(names).not.toContain("space.en");
  expect(loaded).toEqual(expect.arrayContaining(ahead));
});
