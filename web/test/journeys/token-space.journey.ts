// Browser tests of founding, following and managing a space whose weights come from a token.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { giveToken, TOKEN } from "../mock/community.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const TREASURY = `0x${"a".repeat(40)}`;

const spaceOf = (name: string) => mock().data.spaces.find(({ slug }) => slug === name);
const count = (page: Page, words: RegExp) => page.locator("main").getByText(words).count();

it("shows the token and the progress while founding, and says why a token is refused", async () => {
  const progress = { ...TOKEN.progress, scannedBlock: 2000 };
  Object.assign(mock().data, { hasWallets: true, token: { state: "SCANNING", progress } });
  giveToken(mock().data, spaceOf("harbour"));
  const page = await open("/spaces/new", { as: "newcomer" });
  await page.setViewportSize({ width: 320, height: 700 });
  await page.getByLabel("Name").fill("Rowers");
  await page.getByRole("radio", { name: "Token community" }).check();
  await page.getByLabel("Token contract").fill(TREASURY.slice(0, -1));
  await page.getByText("An address has 0x and 40").waitFor();
  await page.getByLabel("Token contract").fill(TREASURY);
  await page.getByText("Copy the address of the token, not of a wallet").waitFor();

  await page.getByLabel("Token contract").fill(` eth:${TOKEN.contract} `);
  await page.getByText(/1,000,000,000.*OAR/).waitFor();
  await page.getByRole("img", { name: /Finding holders: 25/ }).waitFor();
  await page.getByText("This token has a space already.").waitFor();
  await page.getByRole("link", { name: "/s/harbour" }).waitFor();
  expect(await page.getByLabel("Tokens needed to propose").inputValue()).toBe("1000000");
  await page.getByLabel("Tokens needed to propose").fill("2.5");
  const founding = page.waitForRequest((request) => request.method() === "POST" && request.url().endsWith("/spaces"));
  await expectAccessible(page);
  await page.getByRole("button", { name: "Create the space" }).click();
  expect((await founding).postDataJSON().token.proposalThreshold).toBe("250");
  await page.getByRole("link", { name: "Exclude treasury and pools" }).waitFor();
  expect(spaceOf("rowers")).toMatchObject({ visibility: "PUBLIC", token: { contract: TOKEN.contract } });

  Object.assign(mock().data, {
    token: { state: "REFUSED", problem: { code: "does-not-add-up", detail: "5, not 6." } },
  });
  await page.getByText("do not add up to its supply").waitFor();
});

it("removes the error of a contract address once it is corrected, and keeps the other errors", async () => {
  Object.assign(mock().data, { hasWallets: true });
  const page = await open("/spaces/new?for=token", { as: "newcomer" });
  const contract = page.getByLabel("Token contract");
  await contract.fill(TOKEN.contract.slice(0, -1));
  await page.getByRole("button", { name: "Create the space" }).click();
  const summary = page.locator("form [role=alert]");
  await summary.getByRole("link", { name: /^Token contract/ }).waitFor();
  await expect.poll(() => summary.evaluate((element) => element === document.activeElement)).toBe(true);

  await contract.fill(TOKEN.contract);
  await page.getByLabel("Tokens needed to propose").waitFor();

  expect(await contract.getAttribute("aria-invalid")).toBe("false");
  expect(await summary.getByRole("link", { name: /^Token contract/ }).count()).toBe(0);
  expect(await summary.getByRole("link", { name: /^Name/ }).count()).toBe(1);
  expect(await contract.evaluate((element) => element === document.activeElement)).toBe(true);
});

it("lets people follow, and offers no meetings or proxies", async () => {
  giveToken(mock().data, spaceOf("harbour"));
  const page = await open("/s/harbour", { as: "newcomer" });
  await page.getByText("1,200 holders found").waitFor();
  await page.getByRole("link", { name: "Delegates" }).waitFor();
  await expectAccessible(page);

  await page.getByRole("button", { name: "Follow" }).click();
  await page.getByRole("button", { name: "My membership" }).click();
  expect(await count(page, /^(Meetings|Proxies|Give a proxy)$/)).toBe(0);
  await page.getByRole("button", { name: "Stop following" }).click();
  await page.getByText("Your tokens still vote.").waitFor();
});

it("lists the largest holders, and proposes to exclude those who can never vote", async () => {
  giveToken(mock().data, spaceOf("harbour"));
  const excluded = () => mock().data.settings.get(spaceOf("harbour").id).at(-1).token.excluded;
  const page = await open("/s/harbour/members", { as: "ada" });
  await page.setViewportSize({ width: 360, height: 900 });
  await page.getByText("Token contract · Raises the quorum").waitFor();
  await page.getByRole("button", { name: "Exclude 0x0000…dead" }).click();
  await page.getByText("Burn address · No vote").waitFor();
  expect(excluded()).toEqual([`0x${"0".repeat(36)}dead`]);
  await expectAccessible(page);
  await page.getByRole("button", { name: "Include 0x0000…dead" }).click();
  await expect.poll(excluded).toEqual([]);

  const guest = await open("/s/harbour/members");
  await guest.getByText(/300,000,000/).waitFor();
  expect(await count(guest, /^Exclude$/)).toBe(0);
});

it("lets admins choose which holders vote, and offers no weights", async () => {
  giveToken(mock().data, spaceOf("harbour"));
  mock().data.settings.get(spaceOf("harbour").id).at(-1).defaultRules.quorum = {
    base: "CAST",
    comparison: "GE",
    amount: "0",
  };
  mock().data.delegatingHolders.unshift({ address: TREASURY, balance: `${25n * 10n ** 17n}` });
  const page = await open("/s/harbour/settings/rules", { as: "ada" });
  const save = page.getByRole("button", { name: /^Save/ });
  await page.getByLabel("Minimum balance").fill("1.5");
  await page.getByLabel("Delegations on the chain").selectOption("NONE");
  await page.getByLabel("Addresses without a vote").fill(`${TREASURY}\npool.eth`);
  await page.getByText(/holds .?2\.5/).waitFor();
  expect(await page.getByLabel("Quorum", { exact: true }).locator("option").allTextContents()).toEqual([
    "By weight",
    "None",
  ]);
  await save.click();
  await page.getByRole("link", { name: /pool\.eth: An address has/ }).waitFor();
  await expectAccessible(page);

  await page.getByLabel("Addresses without a vote").fill(`${TREASURY}\n`);
  await save.click();
  const saved = () => mock().data.settings.get(spaceOf("harbour").id).at(-1);
  await expect.poll(saved).toMatchObject({ token: { minimum: "150", excluded: [TREASURY], delegation: "NONE" } });
  expect(Object.keys(saved().defaultRules)).toEqual(["quorum"]);

  await page.goto("/s/harbour/settings/about");
  await page.getByLabel("Name", { exact: true }).waitFor();
  expect(await page.locator("main").getByRole("radio").count()).toBe(0);
  await page.goto("/s/harbour/settings/members");
  await page
    .getByRole("button", { name: /^Change/ })
    .first()
    .click();
  await page.getByRole("dialog").getByRole("radio").first().waitFor();
  expect(await count(page, /^(Weights?|Invitations|Requests to join)\b/)).toBe(0);
});

it("offers to hide the count instead of a secret ballot that balances would give away", async () => {
  giveToken(mock().data, spaceOf("harbour"));
  const page = await open("/write?space=harbour", { as: "ada" });
  await page.getByLabel("Question").fill("A new boat");
  await page.getByText("More settings").click();
  await page.getByLabel("Secret ballot").check();

  await page.getByRole("button", { name: "Hide the count instead" }).click();
  await page.getByRole("button", { name: "Save draft" }).click();

  const rules = () => mock().data.proposals.find(({ title }) => title === "A new boat")?.rules;
  await expect.poll(rules).toMatchObject({ visibility: "HIDDEN_UNTIL_CLOSE" });
  expect(rules().secret).toBeUndefined();
});
