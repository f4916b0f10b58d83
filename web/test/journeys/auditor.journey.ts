// Browser tests of an auditor's links: making them, and what an auditor without an account can do.
import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { MEETING_ARCHIVE, readCase, unzip } from "../unit/verify/stand-in";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const PHONE = { viewport: { width: 360, height: 740 } };
const TREES = "Plant forty trees along the windward road";
const press = (page, name) => page.getByRole("button", { name }).click();
const choose = (page, label, name, content) =>
  page.getByLabel(label).setInputFiles({ name, mimeType: "application/octet-stream", buffer: Buffer.from(content) });

async function save(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return readFile(await download.path(), "utf8");
}

it("shows an admin what a period reveals, and lets the auditor check all of it and keep a report", async () => {
  const admin = await open("/s/harbour/settings/auditors", { as: "ada", ...PHONE });
  await admin.getByText("It shows no e-mail addresses").waitFor();
  await admin.getByText("Other votes:").click();
  await admin.getByText(TREES).waitFor();
  expect(mock().data.auditorLinks).toHaveLength(1);
  await press(admin, "Make a link");
  const link = await admin.locator("code.secret").textContent();

  const page = await open(link, PHONE);
  await page.getByText("Harbour Collective").waitFor();
  await page.getByText("From 1,250 to 5").waitFor();
  await expectAccessible(page);
  await press(page, "Check all");
  const report = await save(page, "Save a report");
  const verdicts = await page.locator("[data-facts]").allTextContents();

  expect(verdicts.length).toBeGreaterThan(1);
  expect(report).not.toContain(link.split("#")[1]);
  const reader = await page.context().newPage();
  await reader.setContent(report);
  const saved = await reader.locator("main").textContent();
  for (const fact of [
    ...verdicts,
    "Harbour Collective",
    mock().data.log.fingerprint,
    "whole public log",
    "Checked on",
  ]) {
    expect(saved).toContain(fact);
  }
  expect(await reader.locator("script, a, button, input").count()).toBe(0);

  const bookmark = await open(page.url());
  await bookmark.getByRole("link", { name: TREES }).click();
  await bookmark.getByRole("row", { name: /Ada Okafor/ }).waitFor();
  await (await open("/auditor")).getByText("Open the whole link from your message again").waitFor();
  await admin.getByRole("button", { name: "End the link" }).first().click();
  await admin.getByText("The link no longer works.").waitFor();
  await page.reload();
  await page.getByText("This link has ended").waitFor();
});

it("lets the auditor of a vote read names and minutes, compare a register and check a receipt", async () => {
  const admin = await open(`/p/${idOf(TREES)}/check`, { as: "ada", ...PHONE });
  await press(admin, "Count all votes");
  expect(await save(admin, "Save a report")).toMatch(/Harbour Collective.*<dl class="statement">/s);
  await admin.getByText("each person’s choice and reason").waitFor();
  await press(admin, "Make a link");
  const page = await open(await admin.locator("code.secret").textContent(), PHONE);

  const list = await save(page, "Download the list");
  const [, weight] = /,Ada Okafor,(\d+),voted/.exec(list);
  await choose(page, "Your register", "register.csv", "Name;Weight\nOkafor, Ada;1.250\n");
  await page.getByText("can have decimals or thousands").waitFor();
  await choose(page, "Your register", "register.csv", list);
  await page.getByText("The voters are those of your register.").waitFor();
  await choose(page, "Your register", "other.csv", `${list.replace(`Okafor,${weight}`, "Okafor,99")},,<b>Cem</b>,1,\n`);
  await page.getByText("Had another weight than in your register.").waitFor();
  await page.getByText("<b>Cem</b>").waitFor();

  const stored = await admin.request.get(`/api/v1/proposals/${idOf(TREES)}/ballot`, {
    headers: { Authorization: `Bearer ${idOf("ada")}` },
  });
  const kept = await stored.json();
  await choose(page, "The file of the receipt", "forged.json", JSON.stringify({ ...kept.receipt, weight: "77" }));
  await page.getByText("The receipt was changed.").waitFor();
  await choose(page, "The file of the receipt", "receipt.json", JSON.stringify(kept));
  await page.getByText("The ballot on this receipt was counted.").waitFor();
  await page.getByText("It is the receipt of Ada Okafor").waitFor();

  await page.getByText("Read the minutes").click();
  expect(await save(page, "Save the minutes")).toMatch(/Harbour Collective.*Ada Okafor/s);
  await expectAccessible(page);
  expect(await save(page, "Save a report")).toContain("Had another weight");
});

it("leads from the QR code of a meeting's minutes to its archive, and shows the meeting to its auditor", async () => {
  const { key, answers } = await readCase("meeting-honest");
  const { data } = mock();
  Object.assign(data.meeting, { id: MEETING_ARCHIVE.split("/")[4], state: "FINISHED" });
  data.meetingArchive = answers[MEETING_ARCHIVE];
  const hidden = { type: "", title: "", detail: "", status: 404, code: "not-found" };
  const page = await open(`/verify?meeting=${data.meeting.id}`, {
    ...PHONE,
    before: (one) =>
      one.route("**/floor/archive", (route) =>
        route.fulfill({ status: 404, contentType: "application/problem+json", json: hidden }),
      ),
  });

  await page.getByText("ask an admin of its space for an auditor’s link").waitFor();
  await choose(page, "The archive of the vote", "meeting.zip", data.meetingArchive);
  await page.getByLabel("Fingerprint of the platform’s key").fill("0".repeat(32));
  await press(page, "Compare the key");
  expect(await page.locator("[data-facts]").textContent()).toMatch(/^The fingerprint differs\./);
  await page.getByLabel("Fingerprint of the platform’s key").fill(key);
  await press(page, "Compare the key");
  await choose(page, "The file of the receipt", "receipt.json", await receiptIn(data.meetingArchive));
  await page.getByText("The ballot on this receipt was counted.").waitFor();
  expect(await page.locator("main").textContent()).not.toMatch(/--rpc|token/);

  data.log.at = (path) => answers[path.split(".p/")[0]] ?? null;
  const auditor = await open(`/m/${data.meeting.id}/auditor#the-example-link`, PHONE);
  await auditor.getByLabel("In this vote").waitFor();
  await auditor.getByText("Read the minutes").click();
  await auditor.getByText("The boathouse").waitFor();
  await auditor.getByText("Sent by e-mail: 4 of 5").waitFor();
  await expectAccessible(auditor);
});

async function receiptIn(meeting) {
  const [, vote] = Object.entries(await unzip(meeting)).find(([name]) => name.endsWith(".zip"));
  const ballots = String((await unzip(vote))["ballots.jsonl"]);
  return JSON.stringify(JSON.parse(ballots.split("\n")[0]).receipt);
}
