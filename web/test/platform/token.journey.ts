// A token community on anvil, by phones with wallets: found, delegate, vote, check.

import { hexToString } from "viem";
import { parseSiweMessage } from "viem/siwe";
import { expect, it } from "vitest";
import { shortAddress } from "../../src/i18n/names";
import { newAccount, testWallet } from "../injected-wallet";
import { expectAccessible, journeyOnPlatform } from "../journeys/harness";
import { deployToken, fund, mint, NODE, pastLead, signIn, until, verify } from "./chain";
import { newHandle, PHONE, Phone } from "./mailbox";

const { open } = journeyOnPlatform();
const TITLE = "Fund the “Ærø” regatta?";

/** A phone whose wallet has not seen the site yet. */
async function phoneOf(account, path: string) {
  const wallet = testWallet({ account, node: NODE });
  const phone = new Phone(await open(path, { ...PHONE, before: wallet.inject }));
  /** The taps of some steps, with those in the wallet. */
  const tapsOf = async (steps: () => Promise<unknown>) => {
    const before = phone.taps + wallet.prompts.length;
    await steps();
    return phone.taps + wallet.prompts.length - before;
  };
  return Object.assign(phone, { wallet, tapsOf });
}

const vote = (phone, option: string, answer = "Your vote counts") =>
  phone.tapsOf(async () => {
    await phone.tap("radio", option);
    await phone.tap("button", "Sign and vote");
    await phone.sees(answer);
  });

async function found(admin, contract: string): Promise<string> {
  const taps = await admin.tapsOf(async () => {
    await admin.tap("link", "Sign in");
    await admin.tap("button", "Use wallet");
    await admin.tap("radio", /^Token community/);
    await admin.fill("Token contract", contract);
    await admin.sees("4 holders found");
    await admin.fill("Name", newHandle("Oars"));
    await expectAccessible(admin.page);
    await admin.tap("button", "Create the space");
    await admin.page.waitForURL("**/s/**");
  });
  expect(taps).toBe(6);
  expect(parseSiweMessage(hexToString(admin.wallet.prompts[1].params[0]))).toMatchObject({
    domain: new URL(admin.page.url()).host,
    chainId: 31337,
  });
  return /\/s\/([^/]+)/.exec(admin.page.url())[1];
}

async function publish(admin, slug: string, title: string, { isSecret = false } = {}): Promise<string> {
  await admin.page.goto(`/write?space=${slug}`);
  await admin.fill("Question", title);
  await admin.sees("The token’s holders vote, weighted by balance.");
  await admin.page.getByText("More settings").tap();
  await admin.tap("checkbox", /^The chair ends it/);
  if (isSecret) {
    await admin.tap("checkbox", "Secret ballot");
    await admin.sees("any unusual balance");
    await admin.page.getByLabel("Ballots needed to decrypt").selectOption("1");
  }
  expect(await admin.page.getByText(/One member, one vote|of the members/).count()).toBe(0);
  await admin.tap("button", "Publish");
  await admin.page.waitForURL("**/p/*");
  return admin.page.url().split("/").at(-1);
}

it("founds, delegates, votes and checks", async () => {
  const [founder, delegate, loyal, rebel, latecomer] = Array.from({ length: 5 }, newAccount);
  const short = ({ address }) => shortAddress(address.toLowerCase());
  const contract = await deployToken({
    [founder.address]: "100",
    [delegate.address]: "20",
    [loyal.address]: "300.5",
    [rebel.address]: "40",
  });
  const admin = await phoneOf(founder, "/spaces/new");
  const slug = await found(admin, contract);

  const delegateBy = async (account) => {
    await fund(account);
    const phone = await phoneOf(account, `/s/${slug}`);
    const taps = await phone.tapsOf(async () => {
      await phone.tap("link", "Delegates");
      await phone.fill("Address", delegate.address);
      await phone.tap("button", "Delegate");
      await phone.sees(`Delegated to ${short(delegate)}`);
    });
    expect(taps, "three, and one to connect").toBe(4);
    return phone;
  };
  const [known] = await Promise.all([rebel, loyal].map(delegateBy));
  await pastLead();
  const id = await publish(admin, slug, TITLE);
  const secretId = await publish(admin, slug, "Replace the treasurer?", { isSecret: true });
  await until(`/proposals/${id}/electorate`, { state: "READY" });
  await mint(contract, { [latecomer.address]: "9000" });

  const first = await phoneOf(delegate, `/p/${id}#vote`);
  expect(await vote(first, "For")).toBe(4);
  expect(first.wallet.lastSigned()).toMatchObject({ title: TITLE, choice: "For" });
  await first.sees("Your vote weighs 360.5 OAR with delegations. Your own: 20 OAR.");

  await known.page.goto(`/p/${id}#vote`);
  await known.sees(`Your delegate ${short(delegate)} voted: For`);
  await expectAccessible(known.page);
  expect(await vote(known, "Abstain")).toBe(3);
  await known.page.reload();
  await known.tap("button", "Change my vote");
  await vote(known, "Against", "changed, version 2");

  const late = await phoneOf(latecomer, `/p/${id}#vote`);
  await vote(late, "Against", "It held 0 OAR then.");
  await late.sees("select that account in your wallet");

  const hidden = await phoneOf(loyal, `/p/${secretId}#vote`);
  await hidden.sees("any unusual balance");
  await hidden.sees("shows only a code");
  expect(await vote(hidden, "Against")).toBe(5);
  expect(hidden.wallet.lastSigned().choice).toMatch(/^[\da-f]{64}$/);
  await hidden.tap("button", "Change my vote");
  expect(await vote(hidden, "For", "changed, version 2")).toBe(3);
  await hidden.page.getByRole("contentinfo").scrollIntoViewIfNeeded();
  await hidden.tap("button", "Follow this space to comment");
  await hidden.page.getByRole("textbox").waitFor();

  await (await signIn(delegate)).send("PATCH /users/me", { displayName: "Ines" });
  const chair = await signIn(founder);
  await Promise.all([id, secretId].map((one) => chair.send(`POST /proposals/${one}/close`, {})));
  await Promise.all([id, secretId].map((one) => until(`/proposals/${one}`, { state: "COMPLETED" })));

  await known.page.reload();
  await known.page.getByText("Who voted how").tap();
  const row = (account, weight: string) =>
    known.page
      .getByRole("row")
      .filter({ hasText: short(account) })
      .filter({ hasText: weight });
  const profile = row(delegate, "320.5 OAR").getByRole("link", { name: `${short(delegate)} · Ines` });
  expect(await profile.getAttribute("href")).toBe(`/s/${slug}/delegates/${delegate.address.toLowerCase()}`);
  await row(rebel, "40 OAR").waitFor();
  await known.page.getByRole("figure").getByText(short(rebel)).waitFor();
  await known.page.getByText("Who could vote").tap();
  await row(founder, "100 OAR").waitFor();
  await expectAccessible(known.page);

  await admin.page.goto(`/p/${id}`);
  const [minutes] = await Promise.all([
    admin.page.waitForRequest("**/pdfs"),
    admin.page.waitForEvent("download"),
    admin.tap("button", "Minutes as PDF"),
  ]);
  expect(minutes.postData()).toContain(rebel.address.toLowerCase());
  expect(minutes.postData()).toMatch(/"Block \d+","0x/);

  for (const [phone, one] of [
    [known, id],
    [hidden, secretId],
  ]) {
    await phone.page.goto(`/p/${one}`);
    await phone.tap("link", "Check the result");
    await phone.tap("button", "Count all votes");
    await phone.sees("Chain not checked");
    await phone.sees("Your browser skips the signatures of contract wallets");
    await phone.tap("button", "Check my stored ballot");
    await phone.sees("The ballot on this receipt was counted.");
    expect(await phone.page.getByText(/verified/i).count()).toBe(0);
    await phone.page.getByRole("link", { name: /^The verifier for Java/ }).waitFor();
    const command = await phone.page.getByText(/^java -jar dao-verify.jar/).textContent();
    const { status, output } = await verify(...command.replace("NODE_URL", NODE).split(" ").slice(3));
    expect(status, output).toBe(0);
  }
  await expectAccessible(known.page);
});
