// Browser tests of creating a space from a template.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();

const choose = (page: Page, name: string) => page.getByRole("radio", { name: new RegExp(`^${name}`) }).check();
const founded = () => mock().data.spaces.find(({ slug }) => slug === "rowers");

async function found(page: Page): Promise<void> {
  await page.getByLabel("Name").fill("Rowers");
  await page.getByRole("button", { name: "Create the space" }).click();
  await page.getByRole("heading", { name: "Rowers is ready" }).waitFor();
}

it("founds an association, a cooperative and a board for members only, and says who sees the votes", async () => {
  const page = await open("/spaces/new", { as: "newcomer" });
  const forMembers = page.getByText("Only members see names and open ballots.");
  await forMembers.waitFor();

  for (const template of ["Cooperative", "Company board", "Association"]) {
    await choose(page, "Neighbourhood budget");
    await page.getByText("Anyone on the internet sees who is a member").waitFor();
    await choose(page, template);
    await forMembers.waitFor();
  }
  await found(page);

  expect(founded()).toMatchObject({ visibility: "PRIVATE", joining: "INVITATION", joinWithoutWeight: false });
});

it("keeps the visibility that the founder chose when the template changes", async () => {
  const page = await open("/spaces/new", { as: "newcomer" });
  await choose(page, "Anyone with the link");
  await choose(page, "Neighbourhood budget");
  await page.getByText("Anyone with the link sees").waitFor();
  await found(page);

  expect(founded()).toMatchObject({ visibility: "UNLISTED" });
});

it("offers no token community without a chain, but a space in which joining gives no weight", async () => {
  const page = await open("/spaces/new", { as: "newcomer" });
  await choose(page, "Neighbourhood budget");
  expect(await page.getByText("Token community").count()).toBe(0);
  await found(page);

  await page.goto("/s/rowers/settings/about");
  await choose(page, "No weight");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect.poll(founded).toMatchObject({ joinWithoutWeight: true });

  await page.goto("/s/rowers/begin");
  await page.getByRole("link", { name: "Set weights with a list" }).waitFor();
  await expectAccessible(page);
});
