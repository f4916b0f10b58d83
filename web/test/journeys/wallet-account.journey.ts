// Browser tests of signing in with a wallet, and of the settings of its account.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { newAccount, testWallet } from "../injected-wallet";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Opens the sign-in dialog on a phone. The chains have the ids 1, 2 and so on. */
async function openSignIn(wallet: ReturnType<typeof testWallet>, chains: string[]): Promise<Page> {
  mock().data.hasWallets = chains.length > 0;
  const items = chains.map((name, i) => ({ id: i + 1, name, leadSeconds: 1800 }));
  const page = await open("/me/settings/sign-in", { before: wallet.inject, viewport: { width: 320, height: 700 } });
  await page.route("/api/v1/chains", (route) => route.fulfill({ json: { items } }));
  await page.getByRole("main").getByRole("link", { name: "Sign in" }).click();
  return page;
}

it("a platform without a chain offers no wallet, and loads nothing for one", async () => {
  const page = await openSignIn(testWallet(), []);
  await button(page, "Use Harbour ID").waitFor();
  await expectAccessible(page);
  expect(await page.getByRole("dialog").innerText()).not.toContain("wallet");
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect(loaded.filter((name) => /wallet|chains/.test(name))).toEqual([]);
});

it("a holder signs in on one of two chains, and is offered no other way in", async () => {
  const wallet = testWallet();
  const page = await openSignIn(wallet, ["Ethereum", "Gnosis"]);
  wallet.declineNext();
  await button(page, "Use wallet on Gnosis").click();
  await page.getByText("The request was declined in the wallet.").waitFor();
  await expectAccessible(page);
  await button(page, "Use wallet on Gnosis").click();

  await button(page, "Add an address").waitFor();
  expect(mock().data.people.at(-1).wallet).toEqual({ chainId: 2, address: wallet.address });
  expect(await page.locator("main h2").allInnerTexts()).toEqual(["Wallet", "E-mail address"]);
  await expectAccessible(page);
  await page.getByRole("link", { name: "Devices" }).click();
  await page.getByRole("heading", { name: "Devices and programs" }).waitFor();
  expect(await page.locator("main h2").count()).toBe(1);
  await page.getByRole("link", { name: "My data" }).click();
  await page.getByText("Your ballots still count, and still show").waitFor();

  const operator = await open(`/operator/accounts?id=${wallet.address}`, { as: "ada" });
  await operator.getByRole("rowheader", { name: wallet.address }).waitFor();
  expect(await operator.locator("main tbody tr").count()).toBe(1);
});

it("shows all ways to sign in at once", async () => {
  const page = await openSignIn(testWallet(), ["Ethereum"]);

  const first = await page.waitForFunction(() => document.querySelector(".other-ways")?.textContent);

  expect(await first.jsonValue()).toContain("Use wallet");
});

it("a wallet creates an account, and any page notices when it selects another address", async () => {
  const [wallet, other] = [testWallet(), newAccount()];
  mock().data.hasWallets = true;
  const page = await open("/register", { before: wallet.inject, viewport: { width: 360, height: 700 } });
  const header = page.getByRole("banner");
  await button(page, "Use wallet").click();
  await header.getByRole("link", { name: "Sign in" }).waitFor({ state: "detached" });
  await page.goto("/s/harbour");
  await header.locator(".header-address", { hasText: wallet.address.slice(-4) }).waitFor();
  await page.getByRole("heading", { level: 1 }).waitFor();
  await expectAccessible(page);

  await wallet.selectAccount(page, other);
  await header.getByText(`Your wallet is now ${other.address.slice(0, 6)}`).waitFor();
  await expectAccessible(page);
  await button(page, "Switch account").click();

  await expect.poll(() => mock().data.people.at(-1).wallet.address).toBe(other.address.toLowerCase());
  await header.locator(".header-address", { hasText: other.address.slice(-4) }).waitFor();
});

it("an old session sets an address for notifications only if the same wallet signs again", async () => {
  const account = newAccount();
  const wallet = testWallet({ account });
  const page = await openSignIn(wallet, ["Ethereum"]);
  await button(page, "Use wallet").click();
  await button(page, "Add an address").click();
  expect(wallet.prompts.map(({ method }) => method)).toEqual(["eth_requestAccounts", "personal_sign"]);
  mock().data.recent.clear();

  await wallet.selectAccount(page, newAccount());
  await page.getByLabel("New e-mail address").fill("holder@example.org");
  await button(page, "Send the link").click();
  await page.getByText("Another address is selected in your wallet.").waitFor();
  await wallet.selectAccount(page, account);
  await button(page, "Send the link").click();
  await page.getByText("We have sent a link to holder@example.org").waitFor();

  mock().data.people.at(-1).notificationEmail = "holder@example.org";
  await page.reload();
  await button(page, "Remove").click();
  await page.getByText("You have no e-mail address here").waitFor();
});
