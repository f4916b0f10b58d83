// Browser tests of voting with a wallet, without an account. test/platform/token.journey.ts has the secret vote.
import { readFile } from "node:fs/promises";
import type { Page, Route } from "playwright-core";
import { describe, expect, it } from "vitest";
import { newAccount, testWallet } from "../injected-wallet";
import { giveToken } from "../mock/community.mjs";
import { SYSTEMS, TOKEN_RULE } from "../vote-fixtures.mjs";
import { expectAccessible, journey } from "./harness";
import { BALLOTS } from "./survey-ballots";

const { open, mock } = journey();
const [CONNECT, SIGN] = ["eth_requestAccounts", "eth_signTypedData_v4"];

const survey = () => mock().data.proposals.find(({ title }) => title.includes("footpath survey"));
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const stored = (page: Page) => page.getByRole("heading", { name: "Your vote counts" }).waitFor();
const asked = ({ prompts }) => prompts.map(({ method }) => method);

function refuse(route: Route) {
  const json = {
    type: "urn:rechain-dao:problem:not-eligible",
    code: "not-eligible",
    status: 403,
    title: "",
    detail: "",
  };
  return route.fulfill({ status: 403, contentType: "application/problem+json", json });
}

function openVote(wallets, { rules = {}, ...changes } = {}, visit = {}) {
  mock().data.freeze(survey(), { system: "single-choice", rules: { ...rules, token: TOKEN_RULE }, ...changes });
  const chains = { items: [{ id: 31337, name: "Anvil", leadSeconds: 1800 }] };
  const before = (page: Page) =>
    Promise.all([
      page.route("/api/v1/chains", (route) => route.fulfill({ json: chains })),
      ...wallets.map(({ inject }) => inject(page)),
    ]);
  return open(`/p/${survey().id}#vote`, { viewport: { width: 320, height: 640 }, before, ...visit });
}

async function vote(page: Page, name = "Alps") {
  await page.getByRole("radio", { name }).check();
  await press(page, "Sign and vote");
}

it.each(SYSTEMS)("takes four taps in %s", async (system) => {
  const [choose, choice] = BALLOTS[system];
  const wallet = testWallet();
  const page = await openVote([wallet], { system, rules: system === "stv" ? { method: { seats: "2" } } : {} });
  const sent = page.waitForRequest((request) => request.method() === "PUT");

  await choose(page);
  await press(page, "Sign and vote");

  await stored(page);
  expect(asked(wallet)).toEqual([CONNECT, SIGN]);
  expect((await sent).postDataJSON().choice).toEqual(choice);
  expect(wallet.lastSigned().choice.includes("% (")).toBe(system === "weighted" || system === "quadratic");
});

it("names the chain, the block and the official space", async () => {
  const space = mock().data.spaces.find(({ id }) => id === survey().spaceId);
  giveToken(mock().data, space);
  space.official = true;

  const page = await openVote([]);

  await page.getByText(/holders on .?Anvil.*block .?115/).waitFor();
  await page.getByText("Official", { exact: true }).waitFor();
});

describe("a ballot without a sign-in", () => {
  it("is shown after a reload, can be changed, and has a signed receipt also after the end", async () => {
    const wallet = testWallet({ name: null });
    const page = await openVote([wallet], { rules: { visibility: "HIDDEN_UNTIL_CLOSE" } });
    await page.getByText("A contract wallet, such as a Safe, must be on Anvil.").waitFor();
    await page.getByText("After the end, your address and choice are public.").waitFor();
    expect(await page.getByText("Voting needs a wallet").count()).toBe(0);
    await page.locator("aside summary").click();
    await page.getByText("vote with their balance from 30 minutes before the start").waitFor();
    await expectAccessible(page);
    await vote(page);
    await stored(page);

    await page.reload();
    await press(page, "Change my vote");
    await vote(page, "Highlands");
    await page.getByText("changed, version 2").waitFor();
    expect(asked(wallet)).toEqual([CONNECT, SIGN, SIGN]);
    await expectAccessible(page);

    survey().state = "COMPLETED";
    await page.reload();
    await page.getByText("How you voted").click();
    const [file] = await Promise.all([page.waitForEvent("download"), press(page, "Save the receipt")]);
    expect(JSON.parse(await readFile(await file.path(), "utf8"))).toEqual({
      receipt: expect.objectContaining({ choice: 3, revision: 2 }),
      receiptSignature: expect.any(String),
      keyFingerprint: mock().data.log.fingerprint,
    });
  });

  it("replaces a hidden one of another device after a warning", async () => {
    const [wallet, hidden] = [testWallet(), { rules: { visibility: "HIDDEN_UNTIL_CLOSE" } }];
    const first = await openVote([wallet], hidden);
    await vote(first);
    await stored(first);

    const page = await openVote([wallet], hidden);
    await vote(page, "Highlands");
    await page.getByText("may have voted on another device").waitFor();
    await press(page, "Sign and vote");

    await page.getByText("changed, version 2").waitFor();
  });

  it("is no longer shown once another device has replaced it", async () => {
    const wallet = testWallet();
    const [first, second] = [await openVote([wallet]), await openVote([wallet])];
    await vote(first);
    await stored(first);
    await vote(second, "Highlands");
    await press(second, "Yes, replace my ballot");
    await stored(second);

    await first.reload();
    await first.getByText("has voted again on another device").waitFor();
    await vote(first);
    await first.getByText("The platform asks for version 3 of your ballot").waitFor();
    await press(first, "Yes, replace my ballot");

    await first.getByText("changed, version 3").waitFor();
    await first.getByText("Who voted how").click();
    const choices = first.locator(".public-ballot .chosen");
    await choices.first().waitFor();
    const ends = await choices.evaluateAll((all) =>
      all.map((one) => {
        const words = new Range();
        words.selectNodeContents(one);
        return Math.round(words.getBoundingClientRect().right);
      }),
    );
    expect(new Set(ends).size, "choices end at one edge").toBe(1);
  });

  it("is not signed if the platform hands out that of another vote", async () => {
    const wallet = testWallet();
    const page = await openVote([wallet]);
    await page.route("**/typed-data", async (route) => {
      const json = await (await route.fetch()).json();
      json.typedData.message.proposal = crypto.randomUUID();
      await route.fulfill({ json });
    });

    await vote(page);

    await page.getByText("Nothing was signed").waitFor();
    expect(asked(wallet)).toEqual([CONNECT]);
  });

  it("takes back a change that the platform has refused and kept, also after a reload", async () => {
    const wallet = testWallet();
    const page = await openVote([wallet]);
    await vote(page);
    await stored(page);
    await page.route("**/ballot", refuse);
    await press(page, "Change my vote");
    await vote(page, "Highlands");
    await page.locator(".my-vote .error").waitFor();

    await page.unroute("**/ballot");
    await page.reload();
    await press(page, "Change my vote");
    await vote(page);
    await page.getByText("A signature cannot be taken back").waitFor();
    await expectAccessible(page);
    await press(page, "Send both");

    await page.getByText("changed, version 3").waitFor();
    expect(wallet.lastSigned()).toMatchObject({ choice: "Alps", revision: 3, token: TOKEN_RULE.contract });
  });

  it("is not offered if the sides of a vote for or against are swapped", async () => {
    const page = await openVote([], { system: "basic", choices: ["Against", "For", "Abstain"] });

    await page.getByText("a ballot could count for the other side").waitFor();
    expect(await page.getByRole("radio").count()).toBe(0);
  });

  it("is kept while no node can check it, and needs no second signature", async () => {
    const wallet = testWallet();
    const page = await openVote([wallet]);
    const json = {
      type: "urn:rechain-dao:problem:chain-unavailable",
      code: "chain-unavailable",
      status: 424,
      title: "",
      detail: "",
    };
    await page.route("**/ballot", (route) =>
      route.fulfill({ status: 424, contentType: "application/problem+json", json }),
    );
    await vote(page);
    await page.getByText("We keep trying.").waitFor();

    await page.reload();
    await page.unroute("**/ballot");
    await press(page, "Yes, vote");

    await stored(page);
    expect(asked(wallet)).toEqual([CONNECT, SIGN]);
  });

  it("belongs to the account that the wallet has selected, whoever is signed in", async () => {
    const [wallet, other] = [testWallet(), newAccount()];
    const page = await openVote([wallet], {}, { as: "ada" });
    await vote(page);
    await stored(page);

    await wallet.selectAccount(page, other);
    await vote(page, "Highlands");

    await stored(page);
    expect(wallet.lastSigned()).toMatchObject({ voter: other.address.toLowerCase(), revision: 1 });
  });
});

it.each([
  ["NO_BALANCE", "0", "It held 0 then. Tokens that came later"],
  ["BELOW_MINIMUM", "9999999999999999999", "It held 9.999999999999999999 then. Voting needs at least 10."],
  ["EXCLUDED", "50000000000000000000", "It held 50 then. The rules of this vote exclude its address."],
  [null, null, "GMT+1. It has no weight of its own"],
])(
  "tells a holder without a vote the block, its time, the balance and the reason %s",
  async (reason, balance, words) => {
    const wallet = testWallet();
    mock().data.standings.set(wallet.address, { weight: "0", ownWeight: "0", reason, balance });
    const page = await openVote([wallet]);

    await vote(page);

    expect(await page.getByText(/as of block 19000000, Mar 2, 2026.*10:30:11/).innerText()).toContain(words);
    expect(asked(wallet)).toEqual([CONNECT]);
  },
);

it.each([
  ["the same", 1],
  ["other", 0],
])("carries a secret choice over the sign-in only if the options stay: %s options", async (options, chosen) => {
  const wallet = testWallet();
  const before = (page: Page) => Promise.all([wallet.inject(page), page.route("**/secret", () => {})]);
  const page = await openVote([], { rules: { secret: "belenios-3.3.0" } }, { before });
  const { id } = survey();
  const weights = { ownWeight: "40", receivedWeight: "0", overriddenWeight: "0", weight: "40" };
  const voter = {
    proposalId: id,
    userId: id,
    ...weights,
    leafHash: "0".repeat(64),
    sourcesRoot: null,
    received: [],
    given: [],
  };
  await page.route("**/ballot/status", (route) => route.fulfill({ json: { voter, ballot: null } }));
  await page.route("**/credential", refuse);
  await page.getByRole("radio", { name: "Alps" }).waitFor();
  survey().choices = options === "other" ? survey().choices.toReversed() : survey().choices;
  const signedIn = page.waitForRequest("**/credential");

  await vote(page);

  await signedIn;
  await expect.poll(() => page.locator(".ballot .choice").allInnerTexts()).toEqual(survey().choices);
  expect(await page.getByRole("radio", { checked: true }).count()).toBe(chosen);
});

describe("a wallet", () => {
  it("is missing", async () => {
    const page = await openVote([]);
    await page.getByRole("button", { name: "Copy the link" }).waitFor();
    const { host, origin } = new URL(page.url());
    const encoded = encodeURIComponent(`${origin}/p/${survey().id}`);
    expect(
      await page.locator(".notice a.button").evaluateAll((all) => all.map((one) => one.getAttribute("href"))),
    ).toEqual([
      `https://link.metamask.io/dapp/${host}/p/${survey().id}`,
      `https://go.cb-w.com/dapp?cb_url=${encoded}`,
      `https://link.trustwallet.com/open_url?coin_id=60&url=${encoded}`,
      `https://phantom.app/ul/browse/${encoded}?ref=${encodeURIComponent(origin)}`,
    ]);
    await vote(page);
    await page.getByRole("dialog").getByRole("link", { name: "MetaMask" }).waitFor();
    await expectAccessible(page);
  });

  it("is chosen among several, and may decline without losing the choice", async () => {
    const wallets = [testWallet(), testWallet({ name: "Second" })];
    const page = await openVote(wallets);
    await press(page, "Show my weight");
    await page.getByRole("dialog").waitFor();
    await expectAccessible(page);
    await press(page, "Second");
    await page.getByText("Your vote weighs 40.").waitFor();

    wallets[1].declineNext();
    await vote(page);
    await page.getByText("The request was declined in the wallet.").waitFor();
    await press(page, "Sign and vote");

    await stored(page);
    expect(wallets.map(asked)).toEqual([[], [CONNECT, SIGN, SIGN]]);
  });

  it.each(["0x", `0xef0100${"ab".repeat(20)}`])("with a key and the code %s signs on any chain", async (code) => {
    const wallet = testWallet({ chainId: 1, code });
    const page = await openVote([wallet]);
    await vote(page);
    await stored(page);
    expect(asked(wallet)).toEqual([CONNECT, SIGN]);
  });

  it("that is a contract on another chain is told so before it signs", async () => {
    const wallet = testWallet({ chainId: 1, code: "0x6080" });
    const page = await openVote([wallet]);
    await vote(page);
    await page.getByText("Its signature counts only if it is made on Anvil.").waitFor();
    expect(asked(wallet)).toEqual([CONNECT]);

    await press(page, "Switch the chain");

    await stored(page);
    expect(asked(wallet)).toEqual([CONNECT, "wallet_switchEthereumChain", SIGN]);
  });
});

it.each([
  ["PENDING", "FINALITY", "made the block with the balances final"],
  ["ACTIVE", "NODES", "nodes give no complete answer"],
])("says that a vote in %s waits for %s, and opens by itself", async (state, waitingFor, words) => {
  mock().data.waitingFor = waitingFor;
  const page = await openVote([], { state });
  await page.getByText(words).waitFor();

  mock().data.waitingFor = null;
  survey().state = "ACTIVE";

  await page.getByRole("button", { name: "Sign and vote" }).waitFor();
});

it.each([
  ["The holders could not be read from the nodes of the chain in time.", "the balances could not be read"],
  ["The balances of the token do not add up to its supply.", "do not add up to its supply"],
  ["The token has too many holders for a vote. Raise the minimum balance.", "An admin has to raise the minimum"],
])("explains the failure: %s", async (reason, words) => {
  const cancellation = { by: "00000000-0000-0000-0000-000000000000", at: mock().data.at(0), reason };
  const page = await openVote([], { state: "CANCELED", cancellation });
  await page.getByText(words).waitFor();
});

it("loads no code of wallets for an ordinary vote", async () => {
  const hasWalletCode = async (page: Page, button: RegExp) => {
    await page.getByRole("button", { name: button }).waitFor();
    const scripts = await page.evaluate(() =>
      Promise.all(
        performance
          .getEntriesByType("resource")
          .filter(({ name }) => name.endsWith(".js"))
          .map(async ({ name }) => (await fetch(name)).text()),
      ),
    );
    return /eip6963|typed-data/.test(scripts.join());
  };

  expect(await hasWalletCode(await open(`/p/${survey().id}#vote`, { as: "ada" }), /^(Vote|Continue)/)).toBe(false);
  expect(await hasWalletCode(await openVote([]), /^Sign and vote/)).toBe(true);
});
