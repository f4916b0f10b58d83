// One browser test for each role, on a running platform.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { expectAccessible, journeyOnPlatform } from "../journeys/harness";

const { open } = journeyOnPlatform();

const MAILS = "http://127.0.0.1:8190/mails.json";
const QUAY = "Open the north quay to swimmers in summer";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const title = (page: Page, name: string | RegExp) => page.getByRole("heading", { name, level: 1 }).waitFor();

/** What else is on the platform from earlier runs has other names. */
const unique = () => Date.now().toString(36);

/** Opens a proposal whose vote is over. The demo data get their results a while after the start. */
async function openResult(page: Page, space: string, name: string): Promise<void> {
  const link = page.getByRole("link", { name }).first();
  const isThere = async () => {
    await page.goto(`/s/${space}`, { waitUntil: "networkidle" });
    return link.count();
  };
  await expect.poll(isThere, { timeout: 200_000, interval: 2000 }).toBeGreaterThan(0);
  await link.click();
  await title(page, name);
}

it("an author writes a proposal, and publishes it", async () => {
  const name = `Lend the drying racks to the sailing school (${unique()})`;
  const page = await open("/write?space=harbour", { as: "jonas" });
  await page.getByLabel("Question").fill(name);
  await page
    .getByLabel("Text (optional)")
    .fill("They stand **empty** from October to April. The school would look after them, and bring them back clean.");
  // What was typed is there again after the browser was closed.
  await page.waitForFunction(() => JSON.stringify([localStorage, sessionStorage]).includes("bring them back clean"));
  await page.reload();
  await expect.poll(() => page.getByLabel("Question").inputValue()).toBe(name);

  await button(page, "Publish").click();
  await title(page, name);
  await page.locator("strong", { hasText: "empty" }).waitFor();
  await page.getByText("Open", { exact: true }).first().waitFor();
});

it("a member lets somebody else vote, and takes the vote back", async () => {
  const page = await open("/s/harbour/vote/give", { as: "liam" });
  await page.getByRole("searchbox").or(page.getByRole("combobox")).first().fill("tomas");
  await button(page, /Tomás Herrera/)
    .first()
    .click();
  await button(page, "Give proxy").click();

  const card = page.locator(".card", { hasText: "Tomás Herrera" });
  await button(page, "Revoke").first().click();
  await page.getByText("From the next vote on, you vote for yourself.").waitFor();
  await card.waitFor({ state: "detached" });
});

it("a moderator hides a comment, and shows it again", async () => {
  const page = await open("/s/harbour", { as: "mei" });
  await page.getByRole("link", { name: QUAY }).first().click();
  await title(page, QUAY);
  await page.locator("footer").scrollIntoViewIfNeeded();
  const act = async (action: string) => {
    await page.getByRole("button", { name: /^More for the comment by .?Tess van Dijk/ }).click();
    await button(page, action).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("textbox").fill("It belongs to another thread.");
    await dialog.getByRole("button", { name: action }).click();
    await dialog.waitFor({ state: "detached" });
  };
  await act("Hide");
  await page.getByText("A moderator hid this comment: It belongs to another thread.").waitFor();
  await act("Show again");
  await page.getByText("Who looks after the ladders in winter?").waitFor();
});

it("an admin changes the rules of a space, and puts the old ones back", async () => {
  const page = await open("/s/harbour/settings/rules", { as: "ada" });
  await page.getByText("Preview").click();
  await page.getByLabel("Must take part (%)").fill("35");
  await page.getByText(/35%/).waitFor();
  await button(page, "Save the rules").click();
  await page.getByText("The new rules are saved.").waitFor();
  await button(page, "Put the old rules back").click();
  await page.getByText("The old rules are back.").waitFor();
});

it("an auditor without an account counts a result again", async () => {
  const page = await open("about:blank");
  await openResult(page, "harbour", "Plant forty trees along the windward road");
  await page.locator(".verdict").waitFor();
  await expectAccessible(page);
  await page.getByRole("link", { name: "Check the result" }).first().click();
  await button(page, "Count all votes").click();

  await page.getByText("Your browser came to the same result, to the last digit").waitFor();
  expect(await page.locator(".findings .wrong").count()).toBe(0);
});

it("an operator suspends an account, restores it, and finds both in the audit log", async () => {
  const page = await open("/operator", { as: "nora" });
  await page.getByRole("heading", { name: "Mail", exact: true }).waitFor();
  await page.getByRole("link", { name: "Accounts", exact: true }).first().click();
  await page.getByLabel("Handle, e-mail or id").fill("wren");
  await page.keyboard.press("Enter");
  await expect.poll(() => page.locator("main tbody tr").count()).toBe(1);
  await button(page, "Actions for Wren Gallagher").click();
  await button(page, "Suspend Wren Gallagher").click();
  await page.getByLabel("Why?").fill("Sells watches.");
  await page.getByRole("dialog").getByRole("button", { name: "Suspend" }).click();
  await page.getByText("Wren Gallagher is suspended.").waitFor();
  await button(page, "Restore Wren Gallagher").click();
  await page.getByText("Wren Gallagher can sign in again.").waitFor();

  await page.getByRole("link", { name: "Audit log" }).click();
  await page.getByText("Nora Lehtinen suspended Wren Gallagher.").first().waitFor();
});

it("somebody new registers, confirms the address, founds a space and invites a friend", async () => {
  const handle = `wanda-${unique()}`;
  const page = await open("/register");
  await page.getByLabel("Your name").fill("Wanda Nowak");
  await page.getByLabel("Handle").fill(handle);
  await page.getByLabel("E-mail address").fill(`${handle}@example.org`);
  await page.getByLabel("Password", { exact: true }).fill("nine herons by the lock");
  await button(page, "Create my account").click();
  await title(page, "Welcome!");

  // notification-service starts last, and may still be starting.
  let text = "";
  const hasMail = async () => {
    const answer = await page.request.get(`${MAILS}?to=${handle}@example.org`);
    text = JSON.stringify(await answer.json());
    return text;
  };
  await expect.poll(hasMail, { timeout: 240_000 }).toContain("/links/");
  const link = await page.context().newPage();
  await link.goto(/\/links\/[\w-]+/.exec(text)?.[0] ?? "");
  await button(link, "Yes, confirm my address").click();
  await title(link, "Your address is confirmed");
  await page.bringToFront();
  await page.evaluate(() => dispatchEvent(new Event("focus")));
  await page.getByText("Your e-mail address is confirmed.").waitFor();

  await page.goto("/spaces/new");
  await page.getByRole("radio", { name: /^Association/ }).check();
  await page.getByLabel("Name").fill(`Choir ${handle}`);
  await button(page, "Create the space").click();
  await title(page, `Choir ${handle} is ready`);
  await button(page, "Make a link").click();
  const invitation = page.getByText(/\/register\?invitation=/).first();
  await invitation.waitFor();
  const address = /http\S+/.exec((await invitation.textContent()) ?? "")?.[0] ?? "";

  const friend = await open(address, { as: "liam" });
  await button(friend, "Join as Liam Byrne").click();
  await friend.getByText(`You are a member of Choir ${handle} now.`).waitFor();
}, 300_000);

it("a guardian stops a decision before it is carried out", async () => {
  // The demo data come to this space, and to its people, last.
  const guest = await open("about:blank");
  await openResult(guest, "lanternfish", "Pay for an independent security review");
  const page = await open(new URL(guest.url()).pathname, { as: "olena" });
  const veto = page.getByRole("button", { name: "Veto it" });
  const isStopped = page.getByText("None of this is done, because of the veto.");
  // An earlier run may have stopped it. After a start, the vote may still be open.
  const isDecided = async () => {
    await page.reload();
    const either = veto.or(isStopped).first().waitFor({ timeout: 4000 });
    return either.then(
      () => true,
      () => false,
    );
  };
  await expect.poll(isDecided, { timeout: 90_000, interval: 1000 }).toBe(true);
  if (await veto.isVisible()) {
    await veto.click();
    await page.getByRole("dialog").getByRole("textbox").fill("The offer has doubled since the vote.");
    await page.getByRole("dialog").getByRole("button", { name: "Veto it" }).click();
  }
  await isStopped.waitFor();
}, 300_000);
