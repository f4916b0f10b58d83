// What a second officer is shown before confirming: removed rows, and lines that would change a vote.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { MEETING_ID } from "../mock/meeting-example.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const [ADA, MEI, OSCAR] = ["ada", "mei", "oscar"].map(idOf);
const REMOVED = { voterId: OSCAR, choice: 2, enteredBy: ADA, changedBy: MEI, removed: true };

function waitForSheet(sheet: object) {
  const { data } = mock();
  data.floor.vote.phase = "PAPER";
  data.floor.votes.at(-1).phase = "PAPER";
  data.sheet = { awaited: true, version: 2, corrections: [REMOVED], ...sheet };
}

it("hands an emptied sheet over instead of waiving it, and shows the second officer what was removed", async () => {
  waitForSheet({});
  const page = await open(`/m/${MEETING_ID}/sheet`, { as: "ada" });
  await page.route(/\/(handover|confirmation)$/, async (route) => {
    await route.fulfill({
      response: await route.fetch({
        method: "GET",
        url: route
          .request()
          .url()
          .replace(/\/\w+$/, ""),
      }),
    });
  });
  await page.getByRole("button", { name: "Count without paper" }).click();
  await page.getByRole("dialog").getByText("a second officer must confirm this").waitFor();
  const [asked] = await Promise.all([
    page.waitForRequest("**/handover"),
    page.getByRole("dialog").getByRole("button", { name: "Count without paper" }).click(),
  ]);
  expect(asked.postDataJSON()).toEqual({ version: 2 });

  waitForSheet({ state: "HANDED_OVER", enteredBy: MEI });
  await page.getByText(/Mei Tanaka\W? asks to count without paper/).waitFor();
  await page.getByText(/removed by \W?Mei Tanaka/).waitFor();
  await expectAccessible(page);
  await Promise.all([
    page.waitForResponse("**/confirmation"),
    page.getByRole("button", { name: "Count without paper" }).click(),
  ]);
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

it("confirms only the corrections of other officers", async () => {
  const { data } = mock();
  const line = { kind: "IN", memberId: OSCAR, heldAt: data.meeting.details.startsAt };
  data.corrections = [
    { ...line, number: 4, enteredBy: MEI },
    { ...line, number: 5, kind: "OUT", enteredBy: ADA },
  ];
  const page = await open(`/m/${MEETING_ID}/desk`, { as: "ada" });
  await page.getByRole("heading", { name: "Entries that change a vote" }).waitFor();
  await expectAccessible(page);
  const json = {
    journal: 99,
    present: [],
    proxies: [],
    attendance: null,
    corrections: [],
    recent: [],
    latecomers: null,
  };
  await page.route("**/confirmations", (route) => route.fulfill({ json }));

  const [request] = await Promise.all([
    page.waitForRequest("**/confirmations"),
    page.getByRole("button", { name: "Confirm" }).click(),
  ]);

  expect(request.postDataJSON()).toEqual({ numbers: [4] });
});
