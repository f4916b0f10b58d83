// A member's phone in a meeting: proxies, separate ballots, and what has changed since the notice.
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { exampleSeat, MEETING_ID, voteOf } from "../mock/meeting-example.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();

const [ADA, OSCAR] = [idOf("ada"), idOf("oscar")];
const HASH = "0".repeat(64);
const PHONE = { as: "ada", viewport: { width: 360, height: 740 } };

/** Ada, who weighs 3, holds Oscar's proxy in the open vote. Returns the ballots that she sends. */
async function holdsOscarsProxy(page) {
  const { proposalId } = mock().data.floor.vote;
  const path = [{ delegateId: ADA, scope: "SPACE", basisPoints: 10_000 }];
  const received = [{ number: 0, ownerId: OSCAR, amount: "2", path, overriddenBy: null }];
  const weights = { ownWeight: "3", receivedWeight: "2", overriddenWeight: null, weight: "5" };
  const voter = { proposalId, userId: ADA, ...weights, leafHash: HASH, sourcesRoot: HASH, received, given: [] };
  await page.route("**/ballot/status", (route) => route.fulfill({ json: { voter, ballot: null } }));
  const sent = [];
  await page.route("**/ballot", (route) => {
    const { choice, onBehalfOf } = route.request().postDataJSON();
    sent.push([onBehalfOf ?? ADA, choice]);
    const sender = onBehalfOf ? { voterId: onBehalfOf, castBy: ADA } : { voterId: ADA };
    const hashes = { reasonHash: null, rulesHash: HASH, nonce: HASH.slice(32), ballotHash: HASH };
    const json = { proposalId, ...sender, revision: 1, choice, weight: "2", ...hashes, castAt: mock().data.at(0) };
    return route.fulfill({ status: 201, json });
  });
  return sent;
}

it("lets a holder vote differently for the giver, with one button", async () => {
  let sent = [];
  const page = await open(`/m/${MEETING_ID}`, {
    ...PHONE,
    before: async (one) => (sent = await holdsOscarsProxy(one)),
  });
  const form = page.locator("form.my-vote");
  await form.getByText(/You also vote for \W?Oscar/).waitFor();

  await form.getByRole("radio", { name: "For", exact: true }).check();
  await form.getByRole("button", { name: /Vote differently for \W?Oscar/ }).click();
  await form.getByRole("button", { name: "Cast 2 ballots" }).click();
  const forOscar = form.getByRole("region", { name: /Ballot for \W?Oscar/ });
  await forOscar.getByRole("alert").waitFor();
  expect(sent).toEqual([]);
  expect(await page.getByText("You also vote for").count()).toBe(0);
  await forOscar.getByRole("radio", { name: "Against" }).check();
  await expectAccessible(page);
  await form.getByRole("button", { name: "Cast 2 ballots" }).click();

  await form.getByText("Your vote counts").waitFor();
  await forOscar.getByText("This ballot counts").waitFor();
  expect(sent).toEqual([
    [OSCAR, 2],
    [ADA, 1],
  ]);
});

it("asks before it gives a proxy, and tells of a postponement, a canceled vote and the winners", async () => {
  const { meeting, floor, at } = mock().data;
  const [, accounts, , board] = meeting.items;
  const { title, form, endsAt, place, proxyLimit, paper } = meeting.details;
  const before = { title, form, startsAt: "2026-05-01T17:00:00Z", endsAt, place, proxyLimit, paper };
  const correction = { parts: ["START"], itemIds: [], before: { ...before, joiningHash: null, items: [] } };
  meeting.steps.push({ ...meeting.steps[0], kind: "CORRECTED", at: at(0), text: "The hall is flooded.", correction });
  Object.assign(accounts.votes[0], { outcome: "CANCELED", cancelReason: "Opened too early." });
  Object.assign(board, { number: "4a", withdrawn: ["Bruno"] });
  board.votes = [voteOf("board", board.text, { outcome: "SUCCEEDED", winners: ["Amara", "Chen"] })];
  const ended = { proposalId: board.votes[0].proposalId, itemId: board.id, phase: "CLOSED", outcome: "SUCCEEDED" };
  Object.assign(floor.votes[0], { phase: "CANCELED" });
  Object.assign(floor.vote, { phase: "CANCELED" });
  floor.votes.push({ ...floor.votes[0], ...ended });
  const given = [];
  const page = await open(`/m/${MEETING_ID}`, {
    ...PHONE,
    before: async (one) => {
      const json = { ...exampleSeat(), holds: [] };
      await one.route("**/floor/me", (route) => route.fulfill({ json }));
      await one.route("**/floor/me/proxy", (route) => given.push(route.request().method()) && route.fulfill({ json }));
    },
  });
  await page.getByText("The meeting is postponed.").waitFor();
  await page.getByText("The hall is flooded.").waitFor();
  await page.getByText("Opened too early.").waitFor();
  await page.getByText(/Elected: \W?Amara\W? and \W?Chen/).waitFor();
  await page.getByText("4a. Elect the board").click();
  await page.locator(".candidate", { hasText: "Bruno" }).getByText("Withdrawn").waitFor();
  await expectAccessible(page);

  await page.getByRole("button", { name: "Give my proxy" }).click();
  await page.getByLabel("Who votes for you?").fill("Mei");
  await page.getByRole("button", { name: "Mei Tanaka" }).click();
  const question = page.getByRole("dialog", { name: /Give your proxy to/ });
  await question.getByText("With this you leave the meeting.").waitFor();
  expect(given).toEqual([]);
  await question.getByRole("button", { name: "Give my proxy" }).click();
  await expect.poll(() => given).toEqual(["PUT"]);
});

it("tells a member who has voted of a withdrawal", async () => {
  const page = await open(`/m/${MEETING_ID}`, { ...PHONE, before: holdsOscarsProxy });
  await page.getByRole("radio", { name: "For", exact: true }).check();
  await page.locator("form.my-vote [type=submit]").click();
  await page.getByText("Your vote counts").waitFor();

  mock().data.floor.vote.withdrawn = [1];

  await expect.poll(() => page.getByText(/No longer standing: \W?For/).count()).toBe(1);
});

it("unfolds the items that have documents before the meeting begins", async () => {
  const { meeting, floor } = mock().data;
  meeting.items[2].text.body = `Read this first.\n\n[Accounts](/files/${"a".repeat(32)}.pdf)`;
  Object.assign(floor, { itemId: null, subjectId: null, vote: null, votes: [] });
  const page = await open(`/m/${MEETING_ID}`, PHONE);

  await page.getByText("Read this first.", { exact: true }).first().waitFor();

  expect(await page.locator(".member-agenda > li > details[open]").count()).toBe(1);
});
