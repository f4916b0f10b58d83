// Elects a board in secret, with trustees, from the mails to the minutes. With ARCHIVES=../contracts/archives it records
// the archive that BeleniosPeerIT hands to belenios-tool.
import { readFile } from "node:fs/promises";
import jsQR from "jsqr";
import { PNG } from "pngjs";
import { expect, it, vi } from "vitest";
import { expectAccessible, journeyOnPlatform } from "../journeys/harness";
import { createSpace, mailTo, PHONE, Phone, registerUser } from "./mailbox";
import { picture } from "./picture";

const { open } = journeyOnPlatform();
vi.setConfig({ testTimeout: 900_000 });

const CANDIDATES = ["Amara Diallo", "Bruno Costa", "Chen Wei", "Dana Levi", "Emil Novak"];

const phoneOf = async (person) => new Phone(await open(person ? "/" : "about:blank", { as: person?.handle, ...PHONE }));

async function becomeTrustee(phone, person) {
  await phone.follow(await mailTo(person.email, "You are asked to be a trustee"), "Go to the trustees");
  const code = await phone.page.locator(".trustee-code").textContent();
  await phone.tap("button", "I have kept it");
  await phone.fill("Your code", code.toLowerCase());
  await phone.tap("button", "Begin");
  await phone.sees("Leave this page open.");
}

/** The link in the QR code of the printed sheet. */
async function scanSheet({ page }) {
  await page.getByText(/^My recovery sheet/).tap();
  await page.locator(".qr-code path").waitFor();
  const { data, width, height } = PNG.sync.read(await page.locator(".qr-code").screenshot());
  return jsQR(new Uint8ClampedArray(data), width, height).data;
}

async function writeElection(phone, space) {
  await phone.page.goto(`/s/${space.slug}`);
  await phone.page
    .getByRole("link", { name: /^Write/ })
    .first()
    .tap();
  await phone.tap("radio", "Election");
  await phone.fill("Seats", "3");
  for (const [i, name] of CANDIDATES.entries()) {
    if (i > 1) {
      await phone.tap("button", "Add a candidate");
    }
    await phone.fill(`Candidate ${i + 1}`, name);
  }
  await picture(phone.page, "election", "h1");
  await phone.page.getByText("Photo and statement").nth(2).tap();
  await phone.fill("Statement of Chen Wei", "I have kept the books for six years.");
  await expectAccessible(phone.page);
  await phone.page.getByText("More settings").tap();
  await phone.page.locator("summary", { hasText: /^Rules$/ }).tap();
  await phone.sees(/2 of the 3 must open the result/);
  await phone.sees("Ballots are secret.");
  expect(await phone.page.getByLabel("Ballots needed to decrypt").inputValue()).toBe("3");
  expect(await phone.page.getByRole("checkbox", { name: /^One member, one vote/ }).isChecked()).toBe(true);
  await expectAccessible(phone.page);

  await phone.tap("checkbox", /^One member, one vote/);
  await phone.sees(/With different weights/);
  await phone.tap("checkbox", /^The chair ends it/);
  await phone.tap("button", "Save draft");
  await phone.sees("Draft saved");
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
  for (const name of ["Olga", "Petra", "Sara"]) {
    await admin.tap("checkbox", new RegExp(`^${name}`));
  }
  await admin.tap("button", "Ask them to be trustees");
  await Promise.all(trustees.slice(0, 2).map((phone, i) => becomeTrustee(phone, people[i])));
  // Sara does not come. Her row moves up when those above it lose their buttons.
  await expect.poll(() => admin.page.getByRole("listitem").filter({ hasText: "Done" }).count()).toBe(2);
  const absent = admin.page.getByRole("listitem").filter({ hasText: "Sara" });
  await absent.getByRole("button", { name: "Remind" }).tap();
  await admin.sees("The reminder is on its way.");
  await absent.getByRole("button", { name: "Replace" }).tap();
  await admin.tap("radio", /^Ravi/);
  await admin.tap("button", "Ask this member instead");
  await becomeTrustee(trustees[2], ravi);
  await Promise.all(trustees.map((phone) => phone.sees("This device has your code.")));
  const digits = await Promise.all(trustees.map(({ page }) => page.locator(".trustee-code").allTextContents()));
  expect(new Set(digits.map(String)).size).toBe(1);
  const sheet = await scanSheet(trustees[2]);
  // A platform that reports other numbers than the trustees have signed.
  await trustees[0].page.context().route("**/api/v1/spaces/*/trustees", async (route) => {
    const json = await (await route.fetch()).json();
    await route.fulfill({ json: { ...json, ready: { ...json.ready, threshold: 3 } } });
  });
  await trustees[0].page.reload();
  await trustees[0].sees("The platform shows another group");
  await trustees[0].page.context().unroute("**/api/v1/spaces/*/trustees");

  const id = await writeElection(admin, space);
  await olga.send(`POST /proposals/${id}/publish`, {});

  const voter = await phoneOf();
  const sent = [];
  voter.page.context().on("request", (request) => request.url().includes("/ballot") && sent.push(request));
  await voter.follow(await mailTo(sara.email, "Vote now"), "Vote now");
  await voter.page.getByRole("button", { name: "About Chen Wei" }).tap();
  await voter.sees("I have kept the books for six years.");
  await voter.page.getByText("Opened by 2 of 3 trustees").tap();
  await voter.sees(digits[0][0]);
  await vote(voter, ["Amara Diallo", "Chen Wei", "Emil Novak"]);
  expect([voter.taps, voter.fields], "the mail, three ticks and the button").toEqual([5, 0]);
  await voter.sees("Dana Levi");
  const bodies = sent.filter((one) => /\/ballot(\/preview)?$/.test(one.url()) && one.postData());
  expect(bodies.map((one) => Object.keys(one.postDataJSON()))).toEqual([["encrypted"]]);
  expect(await voter.page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toMatch(
    /\[[135](,[135])*\]/,
  );

  const [, undecided, blank] = trustees;
  // No ballot leaves before its voter could see who holds the key.
  await blank.page.context().route("**/ballot/credential", (route) => route.fulfill({ status: 400 }));
  await Promise.all([undecided, blank].map(({ page }) => page.goto(`/p/${id}#vote`)));
  await blank.page.getByRole("button", { name: "Vote", exact: true, disabled: false }).waitFor();
  await blank.page.context().unroute("**/ballot/credential");
  await blank.tap("checkbox", "Blank ballot");
  await blank.tap("button", "Vote");
  await blank.sees("Your choice is not sent yet.");
  await blank.sees(/Opened by 2 of 3 trustees/);
  await vote(blank, []);
  await undecided.sees(/Opened by 2 of 3 trustees/);
  await picture(undecided.page, "secret-ballot", ".my-vote");
  await vote(undecided, ["Dana Levi"]);
  await undecided.tap("button", "Change my vote");
  await vote(undecided, ["Bruno Costa", "Chen Wei"], "Replace my vote");
  await olga.send(`POST /proposals/${id}/close`, {});

  await undecided.follow(await mailTo(petra.email, "Open the result"), "Open the result");
  await undecided.sees(/Ballots in the public log: 3\./);
  await undecided.tap("button", "Open the result");
  await undecided.sees("Trustees who have opened it: 1. Needed: 2.");
  await undecided.sees("Dana Levi");
  await expectAccessible(undecided.page);

  const newPhone = await phoneOf();
  await newPhone.follow(await mailTo(ravi.email, "Open the result"), "Open the result");
  await newPhone.tap("link", "Sign in to open the result");
  await newPhone.fill("E-mail address", ravi.email);
  await newPhone.tap("button", "Send sign-in link");
  await newPhone.fill(
    "Code from the mail",
    /\d{4} \d{4}/.exec((await mailTo(ravi.email, "Your link to sign in")).text)[0],
  );
  await newPhone.tap("button", "Sign in");
  await newPhone.sees(/Scan the QR code on your recovery sheet/);
  await newPhone.page.goto(sheet);
  await newPhone.fill(/^The first four characters/, "ZZZZ");
  await newPhone.tap("button", "Use this code");
  await newPhone.sees(/This link has another code/);
  expect(await newPhone.page.evaluate(() => localStorage.getItem("trustee/codes/guest"))).toBeNull();
  await newPhone.fill(/^The first four characters/, sheet.split("#")[1].slice(0, 4).toLowerCase());
  await newPhone.tap("button", "Use this code");
  await newPhone.tap("link", "Continue");
  await newPhone.tap("button", "Open the result");
  await newPhone.sees(/Elected: Chen Wei, Amara Diallo,? and Emil Novak/);

  await admin.follow(await mailTo(olga.email, /^Result of .*Chen Wei/), "See the result");
  await admin.sees(/Seats filled: 3 of 3\. Blank votes: 1\./);
  const wording = admin.page.waitForRequest("**/pdfs");
  const minutes = await download(admin, "Minutes as PDF");
  expect(await readFile(await minutes.path(), "latin1")).toMatch(/^%PDF/);
  expect((await wording).postData()).toMatch(/"Result opened by","(Petra[^"]* and Ravi|Ravi[^"]* and Petra)/);
  expect((await wording).postData()).toContain(digits[0][1]);
  await admin.tap("link", /^Check the result/);
  await admin.tap("button", "Count all votes");
  await admin.sees("Verified: the result follows from the recorded ballots.");
  await picture(admin.page, "check", "h1");
  if (process.env.ARCHIVES) {
    await (await download(admin, "Download the archive")).saveAs(`${process.env.ARCHIVES}/secret-in-browser.zip`);
  }

  await admin.tap("button", "Make a link");
  const auditor = await phoneOf();
  await auditor.page.goto(await admin.page.locator("code.secret").textContent());
  await auditor.sees("Verified: the result follows from the recorded ballots.");
  await auditor.sees(/Elected: Chen Wei/);
  await expectAccessible(auditor.page);
  const jar = await auditor.page.request.get(
    await auditor.page.getByRole("link", { name: /for Java/ }).getAttribute("href"),
  );
  expect((await jar.body()).includes("com/rechain/dao/tally/verify/VerifyMain.class")).toBe(true);
  await admin.tap("button", "End the link");
  await admin.sees("The link no longer works.");
  await auditor.page.reload();
  await auditor.sees(/This link has ended/);
});
