// The questions that stand between the chair or a teller and a mistake, and what the wall then shows.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { MEETING_ID } from "../mock/meeting-example.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const [ADA, MEI] = ["ada", "mei"].map(idOf);

function voteIs(state: object) {
  const { floor } = mock().data;
  Object.assign(floor.vote, state);
  Object.assign(floor.votes[0], state);
}

/** Presses a button of the topmost dialog, and returns the body of the request that follows. */
async function sentBy(page, button: string, address: string) {
  const [request] = await Promise.all([
    page.waitForRequest(address),
    page.getByRole("dialog").last().getByRole("button", { name: button }).last().click(),
  ]);
  return request.postDataJSON();
}

it("asks before a close leaves people out, and offers to cancel a vote without ballots", async () => {
  const { data } = mock();
  const page = await open(`/m/${MEETING_ID}/chair`, { as: "ada" });
  const end = { proposalId: data.floor.vote.proposalId, endsAt: data.floor.vote.endsAt, serverTime: data.at(0) };
  await page.route("**/close", (route) => route.fulfill({ json: end }));
  await page.getByRole("button", { name: "Close", exact: true }).click();
  await page.getByText("2 have not voted. Count hands or paper?").waitFor();
  await expectAccessible(page);
  expect(await sentBy(page, "Count hands or paper", "**/close")).toEqual({ paper: true });

  data.floor.vote.voted = 0;
  await page.getByText("0 of 3 have voted").waitFor();
  await page.route("**/cancel", (route) => {
    voteIs({ phase: "CANCELED" });
    return route.fulfill({ json: { ...data.floor, serverTime: new Date().toISOString() } });
  });
  await page.getByRole("button", { name: "Close", exact: true }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Cancel this vote" }).click();
  await page.getByLabel("Reason, for the minutes").fill("Opened by mistake");
  expect(await sentBy(page, "Cancel this vote", "**/cancel")).toEqual({ reason: "Opened by mistake" });
  await page.getByRole("button", { name: "Open anew" }).waitFor();
  await page.getByRole("button", { name: "Enter an amendment" }).waitFor();
  await page.getByText("Canceled", { exact: true }).waitFor();
});

it("shows what the notice's exclusion costs, and asks before an early vote", async () => {
  const { meeting, floor } = mock().data;
  meeting.details.startsAt = "2098-02-12T18:00:00Z";
  Object.assign(meeting.items[1], { votes: [], excluded: [ADA] });
  Object.assign(floor, { vote: null, votes: [] });
  const page = await open(`/m/${MEETING_ID}/chair`, { as: "ada" });
  await page.route("**/floor/votes", (route) => route.fulfill({ json: floor }));
  await page.getByText(/^The proxy of Oscar.* does not count here/).waitFor();

  await page.getByRole("button", { name: "Open", exact: true }).click();
  await page.getByRole("button", { name: "Rehearse instead" }).waitFor();

  expect(await sentBy(page, "Open anyway", "**/floor/votes")).toMatchObject({ kind: "FIRST", excluded: [ADA] });
});

it("keeps a teller's ticks through a reload and a count without them", async () => {
  const { data } = mock();
  voteIs({ phase: "PAPER" });
  data.sheet = { awaited: true, version: 1, enteredBy: MEI };
  const page = await open(`/m/${MEETING_ID}/sheet`, { as: "ada" });
  await page.getByRole("button", { name: "All others: For" }).click();
  await page.getByRole("button", { name: "Against", exact: true }).click();
  await page.getByRole("button", { name: "Undo" }).click();
  await page.reload();
  await page.getByRole("button", { name: "For", exact: true, pressed: true }).waitFor();
  await page.getByRole("button", { name: "Count without paper" }).click();
  await page.getByText(/Mei Tanaka\W? is filling in this sheet/).waitFor();

  voteIs({ phase: "TALLYING" });

  await page.getByText(/has ended before you handed your entries over/).waitFor();
});

it("tells the hall to vote, and why fewer can, also in a rehearsal", async () => {
  const { meeting, floor } = mock().data;
  meeting.origin = { meetingId: idOf("real meeting"), kind: "REHEARSAL", proxies: false };
  Object.assign(floor.vote, { of: 1, excluded: [ADA], leftOut: { excluded: 1, represented: 1 } });
  const page = await open(`/m/${MEETING_ID}/screen`, { as: "mei", viewport: { width: 1280, height: 720 } });

  await page.getByRole("heading", { name: "Vote now" }).waitFor();
  await page.getByText("Excluded from this vote: 1. Represented by an excluded member: 1.").waitFor();
  await page.getByText("Needed: 3").waitFor();
  await page.getByText("This is a rehearsal.").waitFor();
  await expectAccessible(page);
});

it("does not call the quorum reached beside a vote that has missed it", async () => {
  const page = await open(`/m/${MEETING_ID}/chair`, { as: "ada" });
  await page.getByText("Quorum reached").waitFor();

  voteIs({ phase: "CLOSED", outcome: "NO_QUORUM" });

  await expect.poll(() => page.getByText("Quorum reached").count()).toBe(0);
});
