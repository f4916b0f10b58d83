// Browser tests of what the start page and the directory show to guests.
import { expect, it } from "vitest";
import { giveToken } from "../mock/community.mjs";
import { expectAccessible, journey } from "./harness";
import { largeTextDefects, layoutShift, watchLayoutShifts } from "./layout-checks";

const { open, mock } = journey();
const link = (page, name: string) => page.locator("main").getByRole("link", { name, exact: true }).first();
const harbour = () => mock().data.spaces.find(({ slug }) => slug === "harbour");

async function signUpFrom(way: string) {
  Object.assign(mock().data, { hasWallets: true });
  const page = await open("/");
  await link(page, way).click();
  await page.getByLabel("Your name").fill("Fiona Fox");
  await page.getByLabel("Handle").fill("fiona");
  await page.getByLabel("E-mail address").fill("fiona@example.org");
  await page.getByLabel("Password", { exact: true }).fill("nine herons by the lock");
  await page.getByRole("button", { name: "Create my account" }).click();
  await link(page, "Create a space").click();
  await page.getByRole("radio", { name: "Token community" }).waitFor();
  return page;
}

it.each([
  ["Start a vote", "Write a proposal", /\/write\?space=rowers$/],
  ["Call a meeting", "Call a meeting", /\/s\/rowers\/meetings\/new$/],
])("%s leads through signing up and founding", async (way, step, url) => {
  const page = await signUpFrom(way);
  await page.getByLabel("Name").fill("Rowers");
  await page.getByRole("button", { name: "Create the space" }).click();
  await link(page, step).click();
  await page.waitForURL(url);
});

it("asks a token community for its token", async () => {
  const page = await signUpFrom("Add your token");
  await page.getByLabel("Token contract").waitFor();
  expect(await page.getByRole("radio", { name: "Token community" }).isChecked()).toBe(true);
});

it.each([360, 1280])("shows a result that can be checked, without a shift at %i px", async (width) => {
  const page = await open("/", { viewport: { width, height: 900 }, before: watchLayoutShifts });
  await link(page, "Check the result").waitFor();
  await page.locator(".space-card").first().waitFor();
  expect(await page.locator(".hero-sides bdi").first().textContent()).toMatch(/[1-9]/);
  expect(await layoutShift(page)).toBeLessThan(0.01);
  await link(page, "Check the result").click();
  await page.waitForURL(/\/p\/.+\/check$/);
});

it.each(["de", "ar"])("fits the smallest phone and bears large text in %s", async (locale) => {
  const page = await open("/", { locale, viewport: { width: 320, height: 640 } });
  await page.locator(".hero-sides").waitFor();
  await expectAccessible(page);
  expect(await largeTextDefects(page)).toEqual([]);
});

it("shows a labelled example on a new platform, and no way for tokens without a chain", async () => {
  mock().data.spaces.length = 0;
  const page = await open("/");
  await page.getByText("Example", { exact: true }).waitFor();
  await page.getByText("Not set up here").waitFor();
  expect(await page.locator("main section, .hero-result a").count()).toBe(0);
  await expectAccessible(page);
});

it("shows the organisation that the installation belongs to", async () => {
  Object.assign(harbour(), { placement: "ORGANISATION" });
  const page = await open("/");
  await page.getByRole("heading", { name: "Harbour Collective", level: 1 }).waitFor();
  await page.locator(".vote-card").first().waitFor();
  expect(await page.locator(".ways-in, .space-card").count()).toBe(0);
  await expectAccessible(page);
});

it("tells the space that an operator has marked from a copy", async () => {
  giveToken(mock().data, harbour());
  const operator = await open("/operator/spaces", { as: "ada" });
  await operator.getByRole("button", { name: "Listing of Harbour Collective" }).click();
  await operator.getByLabel("Featured").check();
  await operator.getByLabel("Official space of its token").check();
  await expectAccessible(operator);
  await operator.getByRole("button", { name: "Save" }).click();
  await operator.getByText("Official", { exact: true }).waitFor();

  const page = await open("/spaces");
  expect(await page.locator(".space-card").first().textContent()).toMatch(
    /\/s\/harbourOfficial.*OAR.*0x.*\d+ followersSince/,
  );
});
