// The desk: one button for each state, the question long before the start, and taking an entry back.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { MEETING_ID } from "../mock/meeting-example.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const [ADA, MEI] = ["ada", "mei"].map(idOf);
const EMPTY = { present: [], proxies: [], attendance: null, corrections: [], recent: [], latecomers: null };

it("asks once before a check-in weeks early, and undoes it on the row", async () => {
  mock().data.meeting.details.startsAt = "2099-02-12T18:00:00Z";
  const page = await open(`/m/${MEETING_ID}/desk`, { as: "ada" });
  const sent: { kind?: string }[] = [];
  await page.route("**/floor/journal", (route) => {
    const { kind } = route.request().postDataJSON();
    const number = 100 + sent.push(route.request().postDataJSON());
    const recent = kind ? [{ number, kind, memberId: MEI, onlyBy: null, discards: false }] : [];
    return route.fulfill({ json: { ...EMPTY, journal: number, present: kind === "IN" ? [ADA, MEI] : [ADA], recent } });
  });
  const press = (action: string) => page.getByRole("button", { name: new RegExp(`^${action}: \\W?Mei`) }).click();

  await press("Out");
  await press("In");
  await page
    .getByRole("dialog")
    .getByRole("link", { name: /rehearsal/ })
    .waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Check in" }).click();
  await page.getByRole("button", { name: /^Undo check-in/ }).waitFor();
  await expectAccessible(page);
  await press("Undo check-in");
  await press("In");
  await page.getByRole("button", { name: /^Out: \W?Mei/ }).waitFor();

  const line = (kind: string) => ({ kind, memberId: MEI });
  expect(sent).toEqual([line("OUT"), line("IN"), { undoes: 102, mayWait: true }, line("IN")]);
});

it("asks before a check-in or a letter accepts an invitation, which cannot be undone", async () => {
  Object.assign(mock().data, { invitedId: idOf("oscar") });
  mock().data.meeting.details.startsAt = "2020-02-12T18:00:00Z";
  const page = await open(`/m/${MEETING_ID}/desk`, { as: "ada" });
  const admissions: string[] = [];
  await page.route("**/admissions", (route) => {
    admissions.push(route.request().url());
    return route.abort();
  });
  const decline = async (button: RegExp) => {
    await page.getByRole("button", { name: button }).click();
    await page
      .getByRole("dialog")
      .getByText(/accepts the(ir)? open invitation/)
      .waitFor();
    await page.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
  };

  await decline(/^In: \W?Oscar/);
  await page.goto(page.url().replace("/desk", "/letters"));
  await decline(/^Print letters/);

  expect(admissions).toEqual([]);
});
