// Browser tests of a space's settings pages.
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import type { Schemas } from "../../src/api/types";
import { idOf } from "../mock/data.mjs";
import { expectAccessible, journey, TRANSLATIONS } from "./harness";

const { open, mock } = journey();
const SETTINGS = "/s/harbour/settings";
const PHONE = { viewport: { width: 320, height: 640 } };

const HARBOUR = idOf("harbour");
const versions = (): Schemas["SpaceSettings"][] => mock().data.settings.get(HARBOUR);
const rules = () => versions().at(-1);
const weightOf = (handle: string) =>
  mock()
    .data.members.get(HARBOUR)
    ?.find(({ userId }) => userId === idOf(handle))?.weight;

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });

describe("the settings of a space", () => {
  it("show what waits, and lead there", async () => {
    const page = await open(SETTINGS, { as: "ada" });
    await page.getByRole("link", { name: "3 people ask to join" }).waitFor();
    await expectAccessible(page);
    await page.getByRole("link", { name: "3 people ask to join" }).click();

    await button(page, /^Admit .*سلمى الزين/).click();
    await page.getByText("is a member now.").waitFor();
    await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toContain("is a member now.");
    await button(page, "Refuse Sam Rivers").click();
    await page.getByRole("dialog").getByRole("button", { name: "Refuse" }).click();
    await page.getByText("Sam Rivers was not admitted.").waitFor();
    await expectAccessible(page);
  });

  it("say why a part is closed to members", async () => {
    const page = await open(`${SETTINGS}/members`, { as: "oscar" });
    await page.getByText("Your role here: Member.").waitFor();
    await expectAccessible(page);
    expect(await page.getByRole("link", { name: "Invitations" }).count()).toBe(0);

    await page.getByRole("link", { name: "Decisions" }).click();
    await page.getByRole("heading", { name: "Decisions", level: 1 }).waitFor();
    expect(await page.getByText("Your role here: Member.").count()).toBe(0);
    await expectAccessible(page);
  });

  it("ask guests to sign in", async () => {
    const page = await open(`${SETTINGS}/invitations`);
    await page.getByText("Sign in first").waitFor();
    await page.getByRole("main").getByRole("link", { name: "Sign in" }).waitFor();
    await expectAccessible(page);
  });

  // pages.journey.ts checks them in German.
  it.each(TRANSLATIONS.filter((locale) => locale !== "de"))("fit on the smallest phone in %s", async (locale) => {
    const page = await open(SETTINGS, { as: "ada", locale, ...PHONE });
    for (const part of ["members", "invitations", "requests", "weights", "rules", "decisions", "comments"]) {
      await page.goto(`${SETTINGS}/${part}`);
      await page.waitForLoadState("networkidle");
      await expectAccessible(page);
    }
  });
});

describe("members", () => {
  it("are found by name, get a role, are removed and invited again", async () => {
    const page = await open(`${SETTINGS}/members`, { as: "ada" });
    await page.getByLabel("Find a member by name").fill("mei");
    await expect.poll(() => page.locator("main tbody tr").count()).toBe(1);

    await button(page, "Change Mei Tanaka").click();
    await expectAccessible(page);
    await page.getByRole("radio", { name: /^Moderator/ }).check();
    await page.getByLabel("Weight").fill("5.5");
    await button(page, "Save").click();
    await page.getByText("This has more decimals than weights have here.").first().waitFor();
    await page.getByLabel("Weight").fill("7");
    await button(page, "Save").click();
    await page.getByRole("cell", { name: "7", exact: true }).waitFor();
    await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toBe("Change");

    await button(page, "Remove Mei Tanaka").click();
    await page.getByRole("radio", { name: /^No, until/ }).check();
    await page.getByLabel("Why?").fill("Moved away.");
    await expectAccessible(page);
    await button(page, "Remove from the space").click();
    await page.getByText("Mei Tanaka is banned from the space.").waitFor();
    await expectAccessible(page);
    await button(page, "Lift the ban").click();
    await button(page, "Invite again").click();
    await page.getByText("Mei Tanaka is invited").waitFor();
  });
});

describe("invitations", () => {
  it("show a list with its mistakes by line, and go out once these are mended", async () => {
    const page = await open(`${SETTINGS}/invitations`, { as: "ada" });
    await page.getByLabel("Who do you want to invite?").fill("rosa@example.org\nliam(at)example.org");
    await button(page, "See who is invited").click();
    await page.getByText("1 row is left out unless you correct it.").waitFor();
    await button(page, "Invite 1 person").waitFor();
    await expectAccessible(page);

    await page.getByLabel("Row 2").fill("liam@example.org");
    await button(page, "Correct").click();
    await page.getByText("Role, message, weight").click();
    await page.getByLabel("Role", { exact: true }).selectOption("Admin");
    await button(page, "See who is invited").click();
    await page.getByText(/more rights than members have: Admin \(2\)/).waitFor();
    expect(await button(page, "Invite 2 people").count()).toBe(0);
    await button(page, "Yes, give these roles").click();
    await button(page, "Invite 2 people").click();

    await page.getByText("2 invitations are on their way.").waitFor();
    await page.getByRole("rowheader").filter({ hasText: "liam@example.org" }).waitFor();
    expect(await page.getByLabel("Who do you want to invite?").inputValue()).toBe("");
    await expectAccessible(page);
  });

  it("keep the list that was not sent", async () => {
    const page = await open(`${SETTINGS}/invitations`, { as: "ada" });
    await page.getByLabel("Who do you want to invite?").fill("rosa@example.org");
    await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain("rosa@example.org");
    await page.reload();

    await button(page, "See who is invited").click();
    await button(page, "Invite 1 person").waitFor();
  });

  it("can be a link to share, which is copied and taken back", async () => {
    const page = await open(`${SETTINGS}/invitations`, { as: "ada" });
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await button(page, "Make a link").click();
    await expectAccessible(page);
    await page.getByRole("dialog").getByRole("button", { name: "Make a link" }).click();
    await expect.poll(() => button(page, "Copy the link").count()).toBe(2);
    await button(page, "Copy the link").first().click();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\/register\?invitation=new\d+$/);

    await button(page, "Take back: Link to share").first().click();
    await page.getByText("It stops working.").waitFor();
    await page.getByRole("dialog").getByRole("button", { name: "Take back" }).click();
    await page.getByText("Taken back: Link to share").waitFor();
  });
});

it("weights are changed by a list, shown before they count, and put back", async () => {
  const page = await open(`${SETTINGS}/weights`, { as: "ada" });
  const list = page.getByLabel("List with weights");
  await list.fill("ada,12\nmei,250\nnobody,3");
  await button(page, "See what changes").click();
  await page.getByText("No such member.").waitFor();
  await expectAccessible(page);

  await list.fill("ada,12\nmei,250");
  await button(page, "See what changes").click();
  await page.getByRole("row", { name: /^Total weight \d+ \d+$/ }).waitFor();
  await page.getByText("Weight: 250 (was 5)").waitFor();
  await expectAccessible(page);
  expect(weightOf("mei")).toBe("5");
  await button(page, "Set 1 weight").click();
  await page.getByText("1 weight is set.").waitFor();
  expect(weightOf("mei")).toBe("250");

  await button(page, "Undo").click();
  await page.getByText("The old weights are back.").waitFor();
  expect(weightOf("mei")).toBe("5");
});

it("rules explain themselves while they are changed, and can be put back", async () => {
  const page = await open(`${SETTINGS}/rules`, { as: "ada" });
  await page.getByText("Preview").click();
  await page.getByLabel("Must take part (%)").fill("50");
  await page.getByText("A vote counts only if at least 50% of the members take part.").waitFor();
  await page.getByLabel("Quorum").selectOption("None");
  await page.getByText("A vote counts, however few take part.").waitFor();
  await expectAccessible(page);
  await button(page, "Save the rules").click();

  await page.getByText("The new rules are saved.").waitFor();
  expect(rules()?.defaultRules).toMatchObject({ quorum: { amount: "0" } });
  await button(page, "Put the old rules back").click();
  await page.getByText("The old rules are back.").waitFor();
  expect(rules()?.defaultRules).toMatchObject({ quorum: { numerator: "25" } });

  // Somebody else changes another rule while this page is open.
  versions().push({ ...(rules() as Schemas["SpaceSettings"]), signOffs: { count: 3, role: "MEMBER" } });
  await page.getByText("More on voting").click();
  await page.getByLabel("Running count").selectOption("Hidden until the end");
  await button(page, "Save the rules").click();
  await page.getByText("The new rules are saved.").waitFor();
  expect(rules()).toMatchObject({ signOffs: { count: 3 }, defaultRules: { visibility: "HIDDEN_UNTIL_CLOSE" } });

  await page.getByText("Actions and vetoes").click();
  await page.getByLabel("Who may change these rules?").selectOption("Only a vote");
  await button(page, "Save the rules").click();
  await page.getByText("You cannot take this back here.").waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
  expect(rules()?.onlyByProposal).toBe(false);
});

it("the rules form offers a quorum with proxies, and folds what few need", async () => {
  const page = await open("/s/harbour/settings/rules", { as: "ada", ...PHONE });
  await page.getByLabel("Quorum").selectOption("Members, in person or by proxy");
  expect(await page.locator(".rules-form :is(select, input):visible").count()).toBe(5);
  await page.getByText("Preview").click();
  await page.getByText(/25%.*(represented|proxy)/).waitFor();
  await page.getByLabel("Counting").selectOption("One member, one vote");

  const threshold = page.getByLabel("Weight needed");
  await page.locator("summary", { hasText: "Proposing" }).click();
  await threshold.fill("many");
  await page.locator("summary", { hasText: "Proposing" }).click();
  await page.getByRole("button", { name: "Save the rules" }).click();
  await threshold.fill("0");
  await page.getByRole("button", { name: "Save the rules" }).click();

  await page.getByText("The new rules are saved.").waitFor();
  expect(mock().data.settings.get(HARBOUR).at(-1)).toMatchObject({
    defaultRules: { quorum: { base: "PRESENT_OR_REPRESENTED", numerator: "25" }, oneMemberOneVote: true },
    timelock: { vetoRoles: ["GUARDIAN"] },
  });
});

it("comments are hidden with a reason, and shown again", async () => {
  const page = await open(`${SETTINGS}/comments`, { as: "tomas" });
  await button(page, "Hide the comment").first().click();
  await page.getByLabel("Why?").fill("Insulting");
  await expectAccessible(page);
  await page.getByRole("dialog").getByRole("button", { name: "Hide the comment" }).click();
  await button(page, "Show it again").click();
  await page.getByText("The comment can be read again.").waitFor();
  await button(page, "Let them comment: Marek Dvořák").click();
  await page.getByText("Marek Dvořák can comment again.").waitFor();
  await page.getByRole("link", { name: "What moderators did" }).click();
  await page.getByText("Tomás Herrera stopped Marek Dvořák from commenting for a while.").first().waitFor();
  await expectAccessible(page);
});

it("decisions are marked as done by admins, and stopped by guardians", async () => {
  const page = await open(`${SETTINGS}/decisions`, { as: "ada" });
  await button(page, "Mark as done").first().click();
  await page.getByLabel("What was done?").fill("Paid, receipt 17.");
  await page.getByRole("dialog").getByRole("button", { name: "Mark as done" }).click();
  await page.getByText("Paid, receipt 17.").waitFor();
  expect(await page.getByRole("button", { name: /^Veto it/ }).count()).toBe(0);
  await expectAccessible(page);

  const guardian = await open(`${SETTINGS}/decisions`, { as: "mei" });
  await button(guardian, /^Veto it: Buy the used electric crane/).click();
  await guardian.getByLabel("Why?").fill("The lock is broken.");
  await expectAccessible(guardian);
  await guardian.getByRole("dialog").getByRole("button", { name: "Veto it" }).click();
  await guardian.getByText("Your veto counts").waitFor();
});

it("webhooks are added, paused, removed, and send again what did not arrive", async () => {
  const page = await open(`${SETTINGS}/webhooks`, { as: "ada" });
  await page.getByLabel("Address").fill("http://example.org/hook");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  await page.getByText("The address must begin with https://").first().waitFor();
  await expectAccessible(page);
  await page.getByLabel("Address").fill("https://example.org/hook");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  await page.getByRole("heading", { name: "example.org/hook", exact: true }).waitFor();

  await button(page, "Pause https://example.org/hook").click();
  await button(page, "Resume https://example.org/hook").waitFor();
  await button(page, "Remove https://example.org/hook").click();
  await page.getByText("Nothing is sent any more to https://example.org/hook").waitFor();
  await page.getByText("What was sent").first().click();
  await page.getByText("404 No such channel").waitFor();
  await button(page, "Send again: A result is there").click();
  await page.getByText("It is on its way again.").waitFor();
  await expectAccessible(page);
});

it("a chat takes a paste and one tap, hides its address, and says what became of the test", async () => {
  const page = await open(SETTINGS, { as: "ada" });
  await page.getByRole("link", { name: "Discord, Slack, webhooks" }).click();
  await page.getByText("Copy it from Discord").waitFor();
  await page.getByLabel("Address").fill("https://hooks.slack.com/services/made-up-gone");
  await page.getByText("Everyone in the channel").waitFor();
  await page.getByRole("button", { name: "Add", exact: true }).click();
  await page.getByText("The test message did not arrive. HTTP 404 no_service").waitFor();
  await page.getByText("Switched off").waitFor();
  expect(await page.getByLabel("Address").inputValue()).toBe("");
  await expectAccessible(page);

  await button(page, "Change https://hooks.slack.com/***gone").click();
  await page.getByRole("dialog").getByLabel("Address").fill("https://discord.com/api/webhooks/1/made-up-wxyz");
  await button(page, "Save").click();
  await page.getByText("The test message has arrived.").waitFor();
  expect(mock().data.webhooks[0]).toMatchObject({ format: "DISCORD", active: true });

  await button(page, "Remove https://discord.com/***wxyz").click();
  await page.locator("dialog").getByRole("button", { name: "Remove" }).click();
  await page.getByText("Nothing is sent any more to https://discord.com/***wxyz").waitFor();
});

it("the name and the way to join can be changed", async () => {
  const page = await open(`${SETTINGS}/about`, { as: "ada" });
  await page.getByLabel("Name").fill("Old Harbour");
  await page.getByRole("radio", { name: /^On request/ }).check();
  await button(page, "Save").click();
  await page.getByText("Saved").waitFor();
  await expectAccessible(page);
  expect(mock().data.spaces.find(({ id }) => id === HARBOUR)).toMatchObject({
    name: "Old Harbour",
    joining: "REQUEST",
  });
});

it("results are saved as files", async () => {
  const page = await open(`${SETTINGS}/exports`, { as: "oscar" });
  const saved = page.waitForEvent("download");
  await button(page, "As CSV: Members").click();
  expect((await saved).suggestedFilename()).toBe("members-harbour.csv");
  await button(page, /^For Excel: Result, /)
    .first()
    .waitFor();
  await expectAccessible(page);
});
