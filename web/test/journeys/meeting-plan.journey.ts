// The form of a meeting, the correction of its notice, and its votes in a space's list.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { MEETING_ID } from "../mock/meeting-example.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();

/** Answers a write with the meeting as it is, and returns the request. */
async function written(page: Page, path: string, act: () => Promise<unknown>) {
  await page.route(`**${path}`, (route) => route.fulfill({ json: mock().data.meeting }), { times: 1 });
  const [request] = await Promise.all([page.waitForRequest(`**${path}`), act()]);
  return request;
}

it("shows the lines that it has left out, and lets each item take documents", async () => {
  const page = await open("/s/harbour/meetings/new", { as: "ada", viewport: { width: 360, height: 640 } });
  await page.getByLabel("Agenda").fill("1. Welcome\n2. Accounts\n3. Election of the board\n\nThe roof");
  await press(page, "Make it an item: The roof");
  const items = page.locator("form ol > li");
  await page.getByLabel(/4\. \W?The roof/).waitFor();

  expect(await items.nth(0).getByRole("combobox").first().inputValue()).toBe("heading");
  await items.nth(2).getByLabel("Candidate 1").waitFor();
  for (const item of [items.first(), items.last()]) {
    await item.locator("summary").click();
    await item.getByText("Add pictures or documents").waitFor();
  }
  await expectAccessible(page);
});

it("corrects a notice after showing what changes, and sends nothing if nothing does", async () => {
  const { meeting } = mock().data;
  meeting.items[1].votes = [];
  const page = await open(`/m/${MEETING_ID}/edit`, { as: "ada" });
  await press(page, "Correct");
  await press(page, "Next");
  await page.getByText("Nothing has changed.").waitFor();

  await press(page, "Correct");
  await page.getByLabel("Place").fill("The school");
  await press(page, "Next");
  const dialog = page.getByRole("dialog");
  await dialog.locator("del", { hasText: "The boathouse" }).waitFor();
  await dialog.getByText("Letters to print and post again: 1.").waitFor();
  await expectAccessible(page);
  const request = await written(page, "/corrections", () => press(page, "Send the correction"));

  expect(request.headers()["if-match"]).toBe(`"${meeting.version}"`);
  expect(request.postDataJSON().meeting).toMatchObject({
    place: "The school",
    items: meeting.items.map(({ id }) => ({ id })),
  });
  await page.waitForURL("**/letters");
});

it("does not save officers over those that another has chosen meanwhile", async () => {
  const { meeting, floor } = mock().data;
  const page = await open(`/m/${MEETING_ID}/edit`, { as: "ada" });
  await page.getByRole("button", { name: /Oscar/, pressed: true }).click();
  const reloaded = page.waitForResponse(/\/meetings\/[^/]+\?version=/);
  meeting.officers.secretaryId = idOf("oscar");
  floor.version = ++meeting.version;
  await (await reloaded).finished();
  await press(page, "Save the officers");

  await page.getByText("Someone else has just changed the officers.").waitFor();
  expect(await page.getByRole("button", { name: /Oscar/, pressed: true }).count()).toBe(2);
});

it("names the meeting at its votes, and shows no defeat that a repeat has replaced", async () => {
  const meeting = {
    meetingId: MEETING_ID,
    itemId: idOf("fee"),
    amendmentId: null,
    form: "HALL",
    inNotice: true,
    heldAt: null,
  };
  const rest = { excluded: [], withdrawn: [], rehearsal: false, meetingTitle: "AGM" };
  const before = (page: Page) =>
    page.route(/\/api\/v1\/proposals\?/, async (route) => {
      const json = await (await route.fetch()).json();
      const votes = [
        ["AGAIN", "COMPLETED", "2026-05-08T18:10:00Z"],
        ["FIRST", "DEFEATED", "2026-05-08T18:00:00Z"],
      ];
      json.items = votes.map(([kind, state, endsAt], i) => ({
        ...json.items[i],
        ...{ title: "Fee", system: "basic", state, endsAt, meeting: { ...meeting, ...rest, kind } },
      }));
      await route.fulfill({ json });
    });
  const page = await open("/s/harbour?q=e", { as: "ada", before });
  const cards = page.locator(".vote-card");

  await cards.first().getByText("AGM · Repeated vote").waitFor();
  await cards.last().getByText("Replaced by a repeat").waitFor();
  expect(await cards.locator(".badge").allTextContents()).toEqual(["Accepted", "Replaced by a repeat"]);
});

it("warns if a new date leaves a short notice", async () => {
  for (const item of mock().data.meeting.items) {
    Object.assign(item, { votes: [], amendments: [] });
  }
  const page = await open(`/m/${MEETING_ID}/edit`, { as: "ada" });
  await page.getByRole("button", { name: "Postpone" }).click();
  const start = page.getByRole("dialog").locator("[name=startsAt]");
  const warning = page.getByRole("dialog").getByText("This is less than 21 days’ notice.");

  await start.fill("2020-02-12T18:00");
  await warning.waitFor();
  await start.fill("2099-02-12T18:00");

  await expect.poll(() => warning.count()).toBe(0);
});
