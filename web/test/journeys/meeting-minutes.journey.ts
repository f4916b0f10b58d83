// Ending a meeting and finishing its minutes: what is asked first, and what can be taken back.
import { expect, it } from "vitest";
import { MEETING_ID } from "../mock/meeting-example.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const press = (within, name) => within.getByRole("button", { name, exact: true }).click();

it("asks before the end and the finish, resumes, keeps both officers' texts, and takes an addendum", async () => {
  const { meeting } = mock().data;
  Object.assign(meeting.items[1].votes[0], { outcome: "SUCCEEDED" });
  const page = await open(`/m/${MEETING_ID}/minutes`, { as: "ada" });
  const dialog = page.getByRole("dialog");
  const notes = page.getByLabel("Notes on the meeting");
  expect(await page.getByLabel("The chair’s declaration").inputValue()).toBe("The motion is accepted.");

  await notes.fill("Mine");
  await press(page, "End the meeting");
  await dialog.getByText(/Elect the board.*not decided/).waitFor();
  await dialog.getByText("Your notes are not saved yet.").waitFor();
  expect(meeting.state).toBe("NOTICED");
  await press(dialog, "End the meeting");
  await press(page, "Resume");
  await press(page, "End the meeting");
  await press(dialog, "End the meeting");
  await page.getByRole("button", { name: "Resume" }).waitFor();

  Object.assign(meeting, { notes: "Theirs", version: meeting.version + 1 });
  await press(page, "Finish");
  await press(dialog, "Finish");
  await page.locator("blockquote", { hasText: "Theirs" }).waitFor();
  expect([meeting.state, await notes.inputValue()]).toEqual(["ENDED", "Mine"]);
  await expectAccessible(page);
  await press(page, "Keep both");
  await press(page, "Finish");
  await press(dialog, "Finish");
  await page.getByText("The minutes are finished.").waitFor();
  expect(meeting.notes).toBe("Theirs\nMine");

  await page.getByText("Write an addendum").click();
  await page.getByLabel("Addendum", { exact: true }).fill("It is Mei, not May.");
  await press(page, "Add to the minutes");
  await press(dialog, "Add to the minutes");
  await page.getByText(/^Addendum of/).waitFor();
  const [asked, file] = await Promise.all([
    page.waitForRequest("**/pdfs"),
    page.waitForEvent("download"),
    press(page, "Save for a word processor"),
  ]);
  expect([asked.postDataJSON().format, file.suggestedFilename()]).toEqual(["DOCX", "minutes-harbour-2026-05-08.docx"]);
  expect(asked.postData()).toContain("It is Mei, not May.");
});

it("stores the proposed notes when the minutes are finished", async () => {
  const { meeting } = mock().data;
  meeting.state = "ENDED";
  meeting.steps[0].at = "2026-01-01T00:00:00Z";
  const page = await open(`/m/${MEETING_ID}/minutes`, { as: "ada" });

  await press(page, "Finish");
  await press(page.getByRole("dialog"), "Finish");

  await page.getByText("The minutes are finished.").waitFor();
  expect(meeting.notes).toBe("The chair declares that the meeting was duly called.");
});
