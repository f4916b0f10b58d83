// Holds a general meeting with a secretary, a chair, a projector and three phones, and a postal vote. It counts taps.
import { readFile } from "node:fs/promises";
import { beforeAll, expect, it, vi } from "vitest";
import { expectAccessible, journeyOnPlatform } from "../journeys/harness";
import { createSpace, mailTo, PHONE, Phone, registerUser } from "./mailbox";
import * as officer from "./meeting-officers";

const { open } = journeyOnPlatform();
vi.setConfig({ testTimeout: 900_000, hookTimeout: 300_000 });

const WALL = { viewport: { width: 1280, height: 720 } };
const [ACCOUNTS, FEE, BOARD] = ["Approve the accounts", "Set the fee", "Elect the board"];

/** Sofia is the secretary and Carl the chair. Mira votes by her mail, and Sam is signed in. */
let [sofia, carl, mira, sam, space] = [];

beforeAll(async () => {
  [sofia, carl, mira, sam] = await Promise.all(["Sofia", "Carl", "Mira", "Sam"].map(registerUser));
  space = await createSpace(sofia, [carl, mira, sam]);
  // Finn votes by his letter. Gus stays at home.
  for (const name of ["Finn", "Gus"]) {
    await sofia.send(`POST /spaces/${space.id}/addressless-members`, { name });
  }
});

const phoneAt = async (path, person?, more = {}) =>
  new Phone(await open(path, { as: person?.handle, ...PHONE, ...more }));
const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 16);

/** The taps since the last call. */
function tapsOf(phone: Phone): number {
  const { taps } = phone;
  phone.taps = 0;
  return taps;
}

async function vote(phone: Phone, ...choices: string[]) {
  for (const choice of choices) {
    await phone.tap(choices.length > 1 ? "checkbox" : "radio", choice);
  }
  await phone.tap("button", "Vote");
  await phone.sees("Your vote counts");
}

function setLocked({ page }: Phone, value: boolean) {
  return page.evaluate((isLocked) => {
    Object.defineProperty(document, "hidden", { value: isLocked, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, value);
}

async function convene() {
  const secretary = await phoneAt(`/s/${space.slug}`, sofia);
  const id = await officer.draftMeeting(secretary, {
    title: "Spring meeting",
    form: "In person and online",
    time: inDays(22),
    agenda: [ACCOUNTS, FEE, BOARD].join("\n"),
    items: {
      2: { text: "The fee is 60 a year." },
      3: { kind: "Election", candidates: ["Xenia", "Yusuf", "Zoe"], seats: 2 },
    },
    chair: "Carl",
    quorum: "1/2 of the members",
  });
  await officer.sendNotice(secretary);
  await secretary.tap("button", "Print letters");
  const code = await secretary.page
    .locator(".meeting-letter", { hasText: "Finn" })
    .locator(".letter-code")
    .textContent();
  expect(tapsOf(secretary), "4, 8 for five changed fields, and 1 for a third candidate").toBe(13);

  const [byMail, byLetter, signedIn, chair, wall] = await Promise.all([
    phoneAt("about:blank"),
    phoneAt(`/code#${code}`),
    phoneAt("/", sam),
    phoneAt(`/m/${id}/chair`, carl),
    phoneAt(`/m/${id}`, sofia, WALL),
  ]);
  await byMail.follow(await mailTo(mira.email, "Notice of meeting: Spring meeting"), "Open the meeting");
  await signedIn.tap("link", "Spring meeting");
  await officer.openTab(wall, "Projector");
  return { secretary, chair, wall, byMail, byLetter, signedIn };
}

async function arrive({ secretary, chair, wall, byMail, byLetter, signedIn }) {
  // Finn gives his proxy, and then comes after all.
  await byLetter.tap("button", "Give my proxy");
  await byLetter.fill("Who votes for you?", "Sam");
  await byLetter.tap("button", "Sam");
  await byLetter.sees("Give your proxy to Sam?");
  await byLetter.tapOn(byLetter.page.getByRole("dialog").getByRole("button", { name: "Give my proxy" }));
  await signedIn.sees("You also vote for Finn.");

  await officer.openTab(secretary, "Desk");
  for (const name of ["Finn", "Sam", "Sofia"]) {
    await officer.checkIn(secretary, name);
  }
  await officer.enterProxy(secretary, "Gus", "Mira");
  expect(tapsOf(secretary), "the tab, 1 for each arrival, 1 for being early, and 3 for a proxy").toBe(8);
  await signedIn.page.getByText("You also vote for Finn.").waitFor({ state: "detached" });
  await byMail.sees("Proxies not confirmed yet: Gus.");
  await officer.openTab(chair, "Desk");
  await officer.confirmProxy(chair, "Gus", "Mira");
  await officer.openTab(chair, "Chair");
  await byMail.sees("You also vote for Gus.");
  await wall.sees("3 of 6 present or represented");
}

async function voteOnAMotion({ secretary, chair, wall, byMail, byLetter, signedIn }) {
  [chair, byLetter, signedIn].forEach(tapsOf);
  await officer.nextItem(chair, ACCOUNTS);
  await byMail.tap("button", "Join");
  expect(tapsOf(byMail), "the mail's button, and Join").toBe(2);
  await Promise.all([wall, secretary].map((one) => one.sees("5 of 6 present or represented")));
  await wall.sees("Quorum reached");

  const asked = [];
  signedIn.page.on(
    "request",
    (request) => /\/v1\/(meetings|proposals)\/(?!.*floor\/)/.test(request.url()) && asked.push(request.url()),
  );
  await setLocked(byLetter, true);
  await officer.openVote(chair);
  await signedIn.tap("radio", "Against");
  await vote(byMail, "For");
  await signedIn.sees("2 of 5 have voted");
  expect(asked, "neither the opening nor another's ballot costs a request").toEqual([]);
  await expectAccessible(signedIn.page);
  // The choice has outlasted the other's ballot.
  await vote(signedIn);

  await setLocked(byLetter, false);
  await byLetter.tap("radio", "For");
  await byLetter.page.context().setOffline(true);
  await byLetter.tap("button", "Vote");
  await byLetter.sees("Not counted yet");
  await wall.sees("3 of 5 have voted");
  await byLetter.page.context().setOffline(false);
  await byLetter.sees("Your vote counts");
  await wall.sees("4 of 5 have voted");
  expect(await wall.page.locator("main").innerText()).not.toMatch(/Against|%/);

  await Promise.all([wall.sees(/\d s left/), officer.closeVote(chair)]);
  await Promise.all([wall, byMail].map((one) => one.sees("4 of 5 voted.")));
  await expectResult(wall, 3, 1);
  expect([chair, byMail, byLetter, signedIn].map(tapsOf)).toEqual([5, 2, 2, 2]);
}

function expectResult({ page }, inFavour: number, against: number) {
  return expect
    .poll(() => page.locator(".verdict").textContent())
    .toMatch(new RegExp(`^Accepted\\D*${inFavour}\\D+${against}`));
}

async function amendAndCountPaper({ secretary, chair, wall, byMail, byLetter, signedIn }) {
  await officer.nextItem(chair, FEE);
  await byMail.tap("button", "Propose a change");
  await byMail.fill("Text", "The fee is 50 a year.");
  await byMail.tap("button", "Propose");
  await officer.admitAmendment(chair);
  await expect.poll(() => wall.page.locator("del, ins").allTextContents()).toEqual(["60", "50"]);
  await officer.openVote(chair);
  // This time the network comes back too late.
  await byLetter.tap("radio", "Against");
  await byLetter.page.context().setOffline(true);
  await byLetter.tap("button", "Vote");
  await vote(byMail, "For");
  await officer.closeVote(chair);
  await expectResult(wall, 2, 0);

  await officer.nextItem(chair, FEE);
  await chair.sees("The fee is 50 a year.");
  await officer.openVote(chair);
  await byLetter.page.context().setOffline(false);
  await byLetter.sees("Item 2: your ballot was not counted. The vote had closed.");
  await byLetter.tap("button", "OK");
  await byLetter.sees("The fee is 50 a year.");
  await Promise.all([vote(byMail, "For"), vote(signedIn, "Against")]);
  await officer.closeVote(chair, { paper: true });
  await wall.sees("The tellers are counting.");
  await officer.openTab(secretary, "Tellers");
  await officer.handOverSheet(secretary, "For", { Finn: "Against" });
  expect(tapsOf(secretary), "the tab, 2, and one exception").toBe(4);
  await officer.openTab(chair, "Tellers");
  await officer.confirmSheet(chair);
  await officer.openTab(chair, "Chair");
  await expectResult(wall, 3, 2);
  await byLetter.page.locator("summary", { hasText: FEE }).tap();
  await byLetter.sees(/entered by the tellers/);
}

async function electInSecret({ chair, wall, byMail, byLetter, signedIn }) {
  await byLetter.page.reload();
  await officer.nextItem(chair, BOARD);
  await officer.openVote(chair);
  await Promise.all([vote(byMail, "Yusuf", "Zoe"), vote(byLetter, "Xenia", "Zoe"), vote(signedIn, "Yusuf", "Zoe")]);
  await byMail.sees("Your choice is not shown again.");
  await officer.closeVote(chair);
  await Promise.all([wall, byLetter].map((one) => one.sees("Elected: Zoe and Yusuf")));
  await expectAccessible(wall.page);
}

async function finish({ secretary, byMail }) {
  await officer.openTab(secretary, "Minutes");
  await officer.confirmed(secretary, "End the meeting");
  await officer.confirmed(secretary, "Finish");
  await secretary.sees("The minutes are finished.");
  await byMail.sees("The meeting has ended, and its minutes are finished.");
  const [wording, file] = await Promise.all([
    secretary.page.waitForRequest("**/pdfs"),
    secretary.page.waitForEvent("download"),
    secretary.tap("button", "Minutes as PDF"),
  ]);
  expect(await readFile(await file.path(), "latin1")).toMatch(/^%PDF/);
  for (const words of ["The boathouse", "The fee is 50 a year.", "Gus", "On the desk’s word"]) {
    expect(wording.postData()).toContain(words);
  }
  expect(wording.postData(), "an amendment names its mover").toContain("Amendment 1, moved by");
  await secretary.tap("link", "Check the archive");
  await secretary.sees("Verified: all results follow from the records of the meeting.");
  await secretary.sees(/^Weight 2, ballots: \d/);
  await mailTo(mira.email, "Results: Spring meeting");
}

/** The floor answers like this once a reprint has ended the code. */
async function loseTheCode({ byLetter }) {
  const json = { status: 404, code: "not-found", title: "Not found" };
  await setLocked(byLetter, true);
  await byLetter.page.route(/\/floor(\/stream)?$/, (route) =>
    route.fulfill({ status: 404, contentType: "application/problem+json", json }),
  );
  await setLocked(byLetter, false);
  await byLetter.sees("Your link or code no longer works.");
}

it("holds a meeting from the notice to the minutes", async () => {
  const hall = await convene();
  await arrive(hall);
  await voteOnAMotion(hall);
  await amendAndCountPaper(hall);
  await electInSecret(hall);
  await loseTheCode(hall);
  await finish(hall);
});

it("takes a postal vote on 8 motions, two of them secret, in 11 taps from the mail", async () => {
  const titles = ["oars", "ropes", "sails", "buoys", "paint", "lamps", "vests", "flags"].map((one) => `Buy new ${one}`);
  const secretary = await phoneAt(`/s/${space.slug}`, sofia);
  const plan = {
    title: "Winter ballot",
    form: "Postal vote",
    time: inDays(22),
    agenda: titles.join("\n"),
    items: { 7: { isSecret: true }, 8: { isSecret: true } },
    chair: "Carl",
  };
  await officer.draftMeeting(secretary, plan);
  await officer.sendNotice(secretary);

  const phone = await phoneAt("about:blank");
  await phone.follow(await mailTo(mira.email, "Winter ballot"), "Vote now");
  const choices = titles.map((_, i) => ["For", "Against", "Abstain"][i % 3]);
  for (const [i, title] of titles.entries()) {
    await phone.tapOn(phone.page.getByRole("region", { name: title }).getByRole("radio", { name: choices[i] }));
  }
  await phone.tap("button", "Review");
  await phone.tap("button", "Send");
  await phone.sees("Your ballots: 8 of 8 counted");
  expect([phone.taps, phone.fields]).toEqual([11, 0]);

  await phone.page.reload();
  await phone.sees("Your ballots: 8 of 8 counted");
  expect(await phone.page.locator(".stored .chosen").allTextContents()).toEqual(choices.slice(0, 6));
  expect(await phone.page.getByText("Your choice is not shown again.").count()).toBe(2);
  await expectAccessible(phone.page);

  await secretary.page.goto("/");
  await secretary.sees("Winter ballot");
  await secretary.page.locator(".skeleton").waitFor({ state: "detached" });
  expect(await secretary.page.getByText("Buy new").count(), "one card, not eight").toBe(0);
});
