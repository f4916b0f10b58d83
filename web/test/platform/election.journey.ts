// Elects a board in secret, with trustees, from the mails to the minutes. With ARCHIVES=../contracts/archives it records
// the archive that BeleniosPeerIT hands to belenios-tool.
import { readFile } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import { expectAccessible, journeyOnPlatform, PASSWORD } from "../journeys/harness";
import { createSpace, mailTo, PHONE, Phone, registerUser } from "./mailbox";

const { open } = journeyOnPlatform();
vi.setConfig({ testTimeout: 900_000 });

const CANDIDATES = ["Amara Diallo", "Bruno Costa", "Chen Wei", "Dana Levi", "Emil Novak"];
const VOTING_MILLIS = 80_000;

const phoneOf = async (person) => new Phone(await open(person ? "/" : "about:blank", { as: person?.handle, ...PHONE }));

/** Returns the code on the recovery sheet. */
async function becomeTrustee(phone, person) {
  await phone.follow(await mailTo(person.email, "You are asked to be a trustee"), "Go to the trustees");
  const code = await phone.page.locator(".trustee-code").textContent();
  await phone.tap("button", "I have kept it");
  await phone.fill("Your code", code);
  await phone.tap("button", "Begin");
  await phone.sees("This device has your code.");
  return code;
}

async function writeElection(phone, space) {
  await phone.page.goto(`/s/${space.slug}`);
  await phone.page
    .getByRole("link", { name: /^Write/ })
    .first()
    .tap();
  await phone.tap("button", "Elect a board");
  await phone.tap("button", /^Next/);
  for (const [i, name] of CANDIDATES.entries()) {
    if (i > 1) {
      await phone.tap("button", "Add a candidate");
    }
    await phone.fill(`Candidate ${i + 1}`, name);
  }
  await phone.page.getByText("Photo and statement: Chen Wei").tap();
  await phone.fill("What Chen Wei says to the voters", "I have kept the books for six years.");
  await expectAccessible(phone.page);
  await phone.tap("button", /^Next/);
  await phone.page.getByRole("heading", { name: "When, and by which rules?" }).waitFor();
  await phone.tap("button", /^Next/);
  await phone.sees(/2 of the 3 must open the result/);
  await phone.sees("Every member of the space can see who has voted, but not how.");
  await phone.sees(/Few people can vote/);
  await phone.sees(/Members have different weights/);
  return /write\/([\w-]+)/.exec(phone.page.url())[1];
}

async function vote(phone, names, button = "Vote") {
  for (const name of names) {
    await phone.tap("checkbox", name);
  }
  await phone.tap("button", button);
  await phone.sees(/Your choice is not shown again/);
}

async function download(phone, button) {
  const file = phone.page.waitForEvent("download");
  await phone.tap("button", button);
  return file;
}

it("elects three of five", async () => {
  const people = await Promise.all(["Olga", "Petra", "Ravi", "Sara"].map(registerUser));
  const [olga, petra, ravi, sara] = people;
  const space = await createSpace(olga, people.slice(1));
  await olga.send(`PUT /spaces/${space.id}/members/${sara.id}`, { role: "MEMBER", weight: "5" });
  const trustees = await Promise.all(people.slice(0, 3).map(phoneOf));
  const [admin] = trustees;

  await admin.page.goto(`/s/${space.slug}`);
  await admin.tap("link", "Settings");
  await admin.tap("link", /^Trustees/);
  for (const name of ["Olga", "Petra", "Ravi"]) {
    await admin.tap("checkbox", new RegExp(`^${name}`));
  }
  await admin.tap("button", "Ask them to be trustees");
  const codes = await Promise.all(trustees.map((phone, i) => becomeTrustee(phone, people[i])));
  const digits = await Promise.all(trustees.map(({ page }) => page.getByText(/^(\w{4} ){7}\w{4}$/).textContent()));
  expect(new Set(digits).size).toBe(1);

  const id = await writeElection(admin, space);
  // The form offers no vote that is as short as a test.
  await olga.send(`PATCH /proposals/${id}`, { endsAt: new Date(Date.now() + VOTING_MILLIS).toISOString() });
  await olga.send(`POST /proposals/${id}/publish`, {});

  const voter = await phoneOf();
  const sent = [];
  voter.page.context().on("request", (request) => request.url().includes("/ballot") && sent.push(request));
  await voter.follow(await mailTo(sara.email, "Vote now"), "Vote now");
  await voter.sees("I have kept the books for six years.");
  await voter.sees(/2 of 3 trustees open the result/);
  await vote(voter, ["Amara Diallo", "Chen Wei", "Emil Novak"]);
  expect([voter.taps, voter.fields], "the mail, three ticks and the button").toEqual([5, 0]);
  await voter.sees("Dana Levi");
  const bodies = sent.filter((one) => /\/ballot(\/preview)?$/.test(one.url()) && one.postData());
  expect(bodies.map((one) => Object.keys(one.postDataJSON()))).toEqual([["encrypted"]]);
  expect(await voter.page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toMatch(
    /\[[135](,[135])*\]/,
  );

  const [, undecided, blank] = trustees;
  await Promise.all([undecided, blank].map(({ page }) => page.goto(`/p/${id}#vote`)));
  await vote(blank, [], "Cast a blank ballot");
  await vote(undecided, ["Dana Levi"]);
  await undecided.tap("button", "Change my vote");
  await vote(undecided, ["Bruno Costa", "Chen Wei"], "Replace my vote");

  await undecided.follow(await mailTo(petra.email, "Open the result"), "Open the result");
  await undecided.tap("button", "Open the result");
  await undecided.sees("Trustees who have opened it: 1. Needed: 2.");
  await undecided.sees("Dana Levi");
  await expectAccessible(undecided.page);

  const newPhone = await phoneOf();
  await newPhone.follow(await mailTo(ravi.email, "Open the result"), "Open the result");
  await newPhone.tap("link", /^Sign in/);
  await newPhone.fill("E-mail address", ravi.email);
  await newPhone.fill("Password", PASSWORD);
  await newPhone.tap("button", "Sign in");
  await newPhone.tap("button", "Open the result");
  await newPhone.fill("Your code", codes[2]);
  await newPhone.tap("button", "Open the result");
  await newPhone.sees(/Elected: Chen Wei, Amara Diallo,? and Emil Novak/);

  await admin.follow(await mailTo(olga.email, /^Result of .*Chen Wei/), "See the result");
  await admin.sees(/Seats filled: 3 of 3\. Weight of blank ballots: 1\./);
  const wording = admin.page.waitForRequest("**/pdfs");
  const minutes = await download(admin, "Minutes as PDF");
  expect(await readFile(await minutes.path(), "latin1")).toMatch(/^%PDF/);
  expect((await wording).postData()).toMatch(/"Result opened by","(Petra[^"]* and Ravi|Ravi[^"]* and Petra)/);
  await admin.tap("link", /^Check the result/);
  await admin.tap("button", "Count all votes");
  await admin.sees("Verified: the result follows from the votes in the public log.");
  if (process.env.ARCHIVES) {
    await (await download(admin, "Download the archive")).saveAs(`${process.env.ARCHIVES}/secret-in-browser.zip`);
  }
});
