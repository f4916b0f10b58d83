// Browser tests of the profiles of delegates, and of delegating a token.
import type { Page } from "playwright-core";
import { encodeFunctionData, pad, parseAbi } from "viem";
import { describe, expect, it } from "vitest";
import { testWallet } from "../injected-wallet";
import { giveToken, TOKEN } from "../mock/community.mjs";
import { idOf } from "../mock/data.mjs";
import { walletIdOf } from "../mock/routes/wallet-account.mjs";
import { expectAccessible, journey } from "./harness";
import { largeTextDefects } from "./layout-checks";

const { open, mock } = journey();

const TREES = "Plant forty trees along the windward road";
const [DELEGATE, TREASURY, HOLDER] = [..."def"].map((digit) => `0x${digit.repeat(40)}` as const);
const CHECKSUMMED = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const status = (page: Page, hasText: string) => page.getByRole("status").filter({ hasText }).waitFor();

function hasVoted(voterId: string) {
  const { data } = mock();
  data.ballots.set(
    voterId,
    new Map([[idOf(TREES), { choice: 2, reason: "<b>Too windy</b>", weight: "7", castAt: data.at(-1) }]]),
  );
}

it("a member reads how a proxy holder has voted, and goes on to give a proxy", async () => {
  hasVoted(idOf("grace"));
  const page = await open("/s/harbour/members", { as: "ada" });
  await page.locator("section").getByRole("link", { name: /Grace/ }).click();

  await page.getByText("Proxies: 3").waitFor();
  await page.locator(".card", { hasText: TREES }).getByText("Against").waitFor();
  await page.getByText("<b>Too windy</b>").waitFor();
  await expectAccessible(page);
  expect(await page.getByRole("link", { name: "Give a proxy" }).getAttribute("href")).toContain(idOf("grace"));
});

it("a follower of a token space is offered its delegates, and neither a proxy nor a member's weight", async () => {
  const { data } = mock();
  giveToken(
    data,
    data.spaces.find(({ slug }) => slug === "harbour"),
  );
  const page = await open("/me/delegations", { as: "ada" });
  await page.locator("section", { hasText: "Harbour Collective" }).getByRole("link", { name: "Delegates" }).waitFor();

  await page.goto(new URL("/u/mei?space=harbour", page.url()).href);
  await page.getByRole("link", { name: "Voting record" }).waitFor();
  expect(await page.locator(".in-space").innerText()).not.toMatch(/Weight|proxy/);
});

describe("a holder who is not signed in", () => {
  function visit(path: string, wallet: ReturnType<typeof testWallet>) {
    const { data } = mock();
    giveToken(
      data,
      data.spaces.find(({ slug }) => slug === "harbour"),
    );
    const settings = data.settings.get(idOf("harbour")).at(-1);
    settings.token = { ...settings.token, excluded: [TREASURY] };
    data.delegatingHolders.push({ address: HOLDER, weight: "250", delegate: DELEGATE });
    return open(`/s/harbour${path}`, { before: wallet.inject, viewport: { width: 320, height: 640 } });
  }

  const delegating = (to) => ({
    method: "eth_sendTransaction",
    params: [
      { to: TOKEN.contract, data: encodeFunctionData({ abi: parseAbi(["function delegate(address)"]), args: [to] }) },
    ],
  });

  it("delegates by one transaction, learns when it counts, and takes it back", async () => {
    const wallet = testWallet({ chainId: TOKEN.chainId });
    const page = await visit("", wallet);
    await page.getByRole("link", { name: "Delegates" }).click();
    await page.getByText("A delegate votes with your weight").waitFor();
    await page.getByRole("button", { name: "Show my delegate" }).waitFor();
    expect(await page.getByText("Take my delegation back").count()).toBe(0);
    await page.locator(".people .avatar svg").waitFor();
    await press(page, "Delegate to 0xdddd…dddd");

    await status(page, "Waiting for the chain");
    expect(wallet.prompts).toMatchObject([{ method: "eth_requestAccounts" }, delegating(DELEGATE)]);
    wallet.chainAnswers.eth_call = pad(DELEGATE);
    await status(page, "Delegated to 0xdddd…dddd");
    await status(page, "votes that open at least 30 minutes after");
    await expectAccessible(page);

    await press(page, "Take my delegation back");
    await status(page, "Waiting for the chain");
    expect(wallet.prompts.slice(2)).toMatchObject([delegating(wallet.address)]);
    wallet.chainAnswers.eth_call = pad(wallet.address);
    await status(page, "You vote yourself");
    expect(await largeTextDefects(page)).toEqual([]);
  });

  it("pastes an address, pays nothing for a wrong one, and is told of a failed transaction", async () => {
    const wallet = testWallet({ chainId: 10 });
    const page = await visit("/vote", wallet);
    for (const [address, error] of [
      ["ada.eth", "40 hexadecimal digits"],
      [CHECKSUMMED.replace("C8", "C9"), "typing error"],
      [TREASURY, "cannot vote"],
    ]) {
      await page.getByLabel("Address").fill(address);
      await press(page, "Delegate");
      await page.getByText(error).first().waitFor();
    }
    expect(wallet.prompts).toEqual([]);

    wallet.chainAnswers.eth_getTransactionReceipt = { status: "0x0" };
    await page.getByLabel("Address").fill(` ${CHECKSUMMED} `);
    await press(page, "Delegate");
    await status(page, "The transaction has failed");
    expect(wallet.prompts.slice(1)).toMatchObject([{ method: "wallet_switchEthereumChain" }, delegating(CHECKSUMMED)]);
  });

  it("opens the link to an address without an account, and delegates there", async () => {
    const wallet = testWallet({ chainId: TOKEN.chainId });
    hasVoted(walletIdOf(TOKEN.chainId, DELEGATE));
    const page = await visit(`/delegates/${DELEGATE}`, wallet);
    await page.getByText("Delegating holders: 1 · Delegated weight: 2.5").waitFor();
    await page.getByText("<b>Too windy</b>").waitFor();

    wallet.declineNext();
    await press(page, "Delegate");
    await page.locator("main").getByRole("alert").waitFor();
    await press(page, "Delegate");
    await status(page, "Waiting for the chain");
    expect(wallet.prompts.at(-1)).toMatchObject(delegating(DELEGATE));
    await expectAccessible(page);

    const { people } = mock().data;
    people.push({
      ...people[0],
      id: walletIdOf(TOKEN.chainId, DELEGATE),
      handle: "dora",
      displayName: "Dora",
      wallet: { chainId: TOKEN.chainId, address: DELEGATE },
    });
    await page.reload();
    await page.getByRole("heading", { name: "0xdddd…dddd · Dora" }).waitFor();
  });
});
