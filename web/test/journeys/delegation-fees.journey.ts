// Browser tests that no holder pays for a delegation that changes nothing.
import type { Page } from "playwright-core";
import { pad } from "viem";
import { expect, it } from "vitest";
import { testWallet } from "../injected-wallet";
import { giveToken, TOKEN } from "../mock/community.mjs";
import { journey } from "./harness";

const { open, mock } = journey();
const DELEGATE = `0x${"d".repeat(40)}` as const;
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const paid = ({ prompts }) => prompts.filter(({ method }) => method === "eth_sendTransaction").length;

function visit({ inject }) {
  giveToken(
    mock().data,
    mock().data.spaces.find(({ slug }) => slug === "harbour"),
  );
  mock().data.hasWallets = true;
  return open(`/s/harbour/delegates/${DELEGATE}`, { before: inject });
}

it("offers nothing to take back on another chain, until a free look finds a delegation", async () => {
  const wallet = testWallet({ chainId: 10 });
  const page = await visit(wallet);
  await button(page, "Show my delegate").click();
  await page.getByText("You vote yourself.").waitFor();
  expect(await button(page, "Take my delegation back").count()).toBe(0);

  wallet.chainAnswers.eth_call = pad(DELEGATE);
  await button(page, "Check now").click();

  await button(page, "Take my delegation back").waitFor();
  expect(paid(wallet)).toBe(0);
});

it("does not offer the present delegate, and reads the chain before it takes a delegation back", async () => {
  const wallet = testWallet({ chainId: 10 });
  mock().data.delegatingHolders.push({ address: wallet.address, weight: "250", delegate: DELEGATE });
  wallet.chainAnswers.eth_call = pad("0x");
  const page = await visit(wallet);
  await button(page, "Show my delegate").click();
  await button(page, "Delegate").waitFor({ state: "detached" });

  await button(page, "Take my delegation back").click();

  await page.getByText("no new transaction was sent").waitFor();
  expect(paid(wallet)).toBe(0);
});

it("warns a wallet without tokens, and does not repeat a transaction that waits", async () => {
  const wallet = testWallet({ chainId: TOKEN.chainId });
  wallet.chainAnswers.eth_call = pad("0x");
  const page = await visit(wallet);
  await button(page, "Delegate").click();
  await button(page, "Send anyway").click();
  await page.getByText("Waiting for the chain").waitFor();

  await button(page, "Delegate").click();

  await page.getByText("no new transaction was sent").waitFor();
  expect(paid(wallet)).toBe(1);
});

it("names a chain that the wallet does not know", async () => {
  const page = await visit(testWallet({ quirk: (method) => method.includes("switch") && { error: { code: 4902 } } }));

  await button(page, "Delegate").click();

  await page.getByRole("dialog", { name: "Your wallet could not switch to Ethereum" }).getByText("ID is 1.").waitFor();
});
