// The rare turns of a secret election in a meeting: a withdrawal, too few online ballots, and trustees.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { MEETING_ID, voteOf, votingOf } from "../mock/meeting-example.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();

/** Puts the election before the meeting. */
function electionIs(phase: string, more = {}) {
  const { meeting, floor } = mock().data;
  const board = meeting.items.at(-1);
  board.voting = votingOf("approval", { method: { seats: "2" }, secret: "belenios-3.3.0", leastBallots: "3" });
  board.votes = [voteOf("board", board.text)];
  const { proposalId, textHash } = board.votes[0];
  const state = { ...floor.votes[0], proposalId, itemId: board.id, phase };
  Object.assign(floor, {
    itemId: board.id,
    subjectId: board.id,
    votes: [state],
    vote: { ...floor.vote, ...state, textHash, ...more },
  });
}

it("tells the chair of a withdrawal, of too few online ballots, and of the missing trustees", async () => {
  electionIs("ACTIVE", { withdrawn: [2], tooFewOnline: true });
  const page = await open(`/m/${MEETING_ID}/chair`, { as: "ada" });
  await page.getByText("Bruno Withdrawn").waitFor();
  await page.getByText("a result needs 3 online ballots, not counting proxies.").waitFor();

  const trustees = ["ada", "mei"].map((name, i) => ({ userId: idOf(name), hasOpened: i === 0 }));
  const json = { step: "AWAITING_TRUSTEES", ballots: 3, voters: 5, threshold: 2, openBy: mock().data.at(9), trustees };
  await page.route("**/secret", (route) => route.fulfill({ json }));
  electionIs("TALLYING");
  await page.getByText(/Still missing: \W?Mei Tanaka\W+$/).waitFor();
  await expectAccessible(page);
});

it("keeps the envelopes of a postal item shut, and repeats it on paper", async () => {
  const { data } = mock();
  data.meeting.details.form = "POSTAL";
  data.sheet = { awaited: true, urnOnly: true, tooFewOnline: true };
  electionIs("PAPER");
  const page = await open(`/m/${MEETING_ID}/sheet`, { as: "ada" });
  await page.getByText("Leave the ballot box and envelopes shut.").waitFor();
  expect(await page.locator("main button").allTextContents()).toEqual(["Count without paper"]);

  Object.assign(data.sheet, { awaited: false, state: "WAIVED" });
  electionIs("CLOSED");
  await page.route("**/floor/votes", (route) => route.fulfill({ json: data.floor }));
  await page.getByRole("button", { name: "Vote again on paper" }).click();
  const [request] = await Promise.all([
    page.waitForRequest("**/floor/votes"),
    page.getByRole("dialog").getByRole("button", { name: "Vote again on paper" }).click(),
  ]);

  expect(request.postDataJSON()).toMatchObject({ kind: "AGAIN", heldAt: data.meeting.details.endsAt });
});

it("withdraws a candidate on the chair's page", async () => {
  electionIs("ACTIVE", { withdrawn: [2] });
  const { data } = mock();
  const { text, voting } = data.meeting.items.at(-1);
  const { system, rules } = voting;
  data.proposals.push({ ...data.proposals[0], id: data.floor.vote.proposalId, choices: text.choices, system, rules });
  const page = await open(`/m/${MEETING_ID}/chair`, { as: "ada" });

  await page.getByRole("button", { name: "Withdraw a candidate" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("combobox").selectOption("Chen");
  expect(await dialog.locator("option").allTextContents()).toEqual(["", "Amara", "Chen"]);
  await dialog.locator("[type=submit]").click();

  await expect.poll(() => data.proposals.at(-1).withdrawn).toEqual([3]);
});
