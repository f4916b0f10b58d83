// Browser tests of the record of a vote, and of the verdicts on the page that checks it.
import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const press = (page, name) => page.getByRole("button", { name }).click();

it("warns of a rewritten log until the evidence is saved", async () => {
  const { proposals, log } = mock().data;
  const page = await open(`/p/${proposals.find(({ title }) => title.startsWith("Plant forty trees"))?.id}/check`);
  await press(page, "Count all votes");
  await page.getByText("Verified: the result follows").waitFor();
  const seen = log.checkpoint();

  log.entries[0] = log.entries[1];
  await page.reload();
  await press(page, "Count all votes");
  await page.getByText("The public log was rewritten").waitFor();
  expect(await page.locator(".findings .right").count()).toBe(0);
  await expectAccessible(page);

  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Save what this browser saw")]);
  expect(await readFile(await download.path(), "utf8")).toBe(seen);
  await page.reload();
  await press(page, "Count all votes");
  await page.getByText("Verified: the result follows").waitFor();
});

it("finds a signed receipt of a running vote in the log, and refuses a forged or replaced one", async () => {
  const { proposals, ballots, people, log } = mock().data;
  const mine = ballots.get(people[0].id);
  const vote = proposals.find(({ id, state }) => state === "ACTIVE" && mine.has(id));
  const page = await open(`/p/${vote?.id}`, { as: "ada" });
  await page.getByText("What the receipt is for").click();
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Save with the platform")]);
  const signed = JSON.parse(await readFile(await download.path(), "utf8"));
  await page.getByRole("link", { name: "Check the receipt" }).click();
  const check = (file) =>
    page
      .getByLabel("The file of your receipt")
      .setInputFiles({ name: "receipt.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(file)) });

  await check(signed);
  await page.getByText("The vote on this receipt is in the public log.").waitFor();
  await expectAccessible(page);

  await check({ ...signed, receiptSignature: log.signReceipt("{}") });
  await page.getByText("The signature of the receipt is not").waitFor();
  expect(await page.locator(".ballot-paper").count()).toBe(0);

  await press(page, "Check my stored vote");
  await page.getByText("The vote on this receipt is in the public log.").waitFor();
  expect(await page.getByLabel("The file of your receipt").inputValue()).toBe("");

  mine.set(vote.id, { ...mine.get(vote.id), receipt: undefined, revision: signed.receipt.revision + 1 });
  await check(signed);
  await page.getByText("A later vote in your name has replaced this one.").waitFor();
});

it("lists who could vote below the result", async () => {
  const vote = mock().data.proposals.find(({ title }) => title.startsWith("Plant forty trees"));
  const page = await open(`/p/${vote?.id}`);

  await page.getByText("Who could vote").click();

  const weight = page.locator("p", { hasText: "Ada" }).getByText("and 4 from others");
  expect(await weight.evaluate((one) => getComputedStyle(one.parentElement).display)).toBe("flex");
  await expectAccessible(page);
});
