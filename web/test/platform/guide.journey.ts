// Follows docs/first-decision.md on a running platform. `npm run guide` also takes its pictures, and the README's.
import type { Page } from "playwright-core";
import { it } from "vitest";
import { journeyOnPlatform } from "../journeys/harness";
import { picture } from "./picture";

const { open } = journeyOnPlatform();

const WIDE = { viewport: { width: 1000, height: 700 } };
const PHONE = { viewport: { width: 390, height: 920 }, deviceScaleFactor: 1.5 };

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });

it("an organizer founds a space, invites 300 people, and writes the first proposal", async () => {
  const name = "Allotments on Mill Lane";
  const run = Date.now().toString(36);
  const page = await open("/spaces/new", { as: "hanna", ...WIDE });
  await page.getByRole("radio", { name: /^Association/ }).check();
  await page.getByLabel("Name").fill(name);
  await page.getByRole("textbox", { name: "Address" }).fill(`mill-lane-${run}`);
  await page.getByText("Rules to start with").click();
  await page.getByText(/A vote lasts/).waitFor();
  await picture(page, "found-a-space");
  await button(page, "Create the space").click();
  await page.getByRole("heading", { name: `${name} is ready` }).waitFor();

  await page.getByRole("link", { name: "Invite many people with a list" }).click();
  const people = Array.from({ length: 300 }, (_, i) => `gardener${i + 1}.${run}@example.org`);
  await page.getByLabel("Who do you want to invite?").fill(people.join("\n"));
  await button(page, "See who is invited").click();
  await button(page, "Invite 300 people").waitFor();
  await picture(page, "invite-people");
  await button(page, "Invite 300 people").click();
  await page.getByText("300 invitations are on their way.").waitFor();

  await page.goto(`/write?space=mill-lane-${run}`);
  await page.getByLabel("Question").fill("Buy a shared water tank for the upper gardens");
  await page
    .getByLabel("Text (optional)")
    .fill(
      "In July the well ran dry twice. A tank of **5,000 litres** costs 1,900 €, and the gutters of the shed fill it.",
    );
  await picture(page, "choose-how-to-vote");
  await button(page, "Publish").click();
  await page.getByText("Open", { exact: true }).first().waitFor();
});

it("a member votes on a phone, and everybody sees the result", async () => {
  const home = await open("/", { as: "ada", ...WIDE });
  await home.locator(".vote-card").first().waitFor();
  await home.waitForLoadState("networkidle");
  await picture(home, "your-votes");

  const phone = await open("/s/harbour", { as: "tomas", ...PHONE });
  await phone.getByRole("link", { name: "Choose what the old sail loft becomes" }).first().click();
  await phone.locator(".my-vote").getByRole("button").first().waitFor();
  await phone.locator(".my-vote").scrollIntoViewIfNeeded();
  await picture(phone, "vote");

  const result = await open("/s/harbour", WIDE);
  await result.getByRole("link", { name: "Find a name for the new workboat" }).first().click({ timeout: 90_000 });
  await result.locator(".verdict").waitFor();
  await picture(result, "result");
});
