// The ways between a meeting and the ordinary pages, and the buttons of a single vote that its chair ends.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { MEETING_ID } from "../mock/meeting-example.mjs";
import { journey } from "./harness";

const { open, mock } = journey();

const QUAY = idOf("Open the north quay to swimmers in summer");
const quay = () => mock().data.proposals.find(({ id }) => id === QUAY);

it("marks a vote of a meeting, and leads to the meeting", async () => {
  const marks = { inNotice: false, heldAt: mock().data.at(-1), excluded: [idOf("mei")] };
  quay().meeting = {
    meetingId: MEETING_ID,
    itemId: idOf("fee"),
    amendmentId: idOf("lower fee"),
    kind: "AGAIN",
    form: "HALL",
    meetingTitle: "General meeting",
    withdrawn: [],
    rehearsal: false,
    ...marks,
  };
  const page = await open(`/p/${QUAY}`);

  for (const mark of [
    "Amendment to item 3",
    "Repeated vote",
    "Not in the notice",
    "Entered afterwards",
    /Excluded:.*Mei/,
  ]) {
    await page.getByText(mark).waitFor();
  }
  expect(await page.locator(".changes :is(del, ins)").allTextContents()).toEqual(["60", "50"]);
  await page.getByRole("link", { name: "General meeting" }).click();
  await page.getByText("1 of 3 have voted").waitFor();
  expect(await page.getByRole("radio").count(), "a guest has no ballot").toBe(0);
});

it("heads an amendment with the title that it proposes", async () => {
  const { meeting, floor } = mock().data;
  const [amendment] = meeting.items.find(({ id }) => id === idOf("fee")).amendments;
  amendment.text.title = "A fee of 50";
  Object.assign(floor, { itemId: idOf("fee"), subjectId: amendment.id, vote: null });
  const page = await open(`/m/${MEETING_ID}/screen`);

  expect(await page.locator(".subject-heading h2").textContent()).toBe("A fee of 50");
});

it("lets an admin extend and close a single vote", async () => {
  quay().rules = { ...quay().rules, ending: { chair: true } };
  const sent = [];
  const before = (page) =>
    page.route(/\/(close|extension)$/, (route) => {
      const body = route.request().postDataJSON();
      sent.push(body);
      const serverTime = mock().data.at(0);
      return route.fulfill({ json: { proposalId: QUAY, endsAt: serverTime, serverTime, ...body } });
    });
  const page = await open(`/p/${QUAY}`, { as: "ada", before });

  await page.getByRole("button", { name: "Extend" }).click();
  await page.getByLabel("New end").fill("2099-01-15T18:00");
  await page.getByRole("dialog").getByRole("button", { name: "Extend" }).click();
  await page.locator(".key-facts").getByText(/2099/).waitFor();
  await page.getByRole("button", { name: "Close now" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Close now" }).click();
  await page.getByText("The vote is about to close.").waitFor();

  expect(sent).toEqual([{ endsAt: expect.stringMatching(/^2099-01-15T/) }, {}]);
});
