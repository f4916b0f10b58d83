// No answer of the platform makes a device sign or encrypt something else. sign-ballot.test.ts has a wallet's ballots.
import { afterEach, describe, expect, it, vi } from "vitest";
import { createCredential, getCredential } from "../../../src/api/account/webauthn";
import { api } from "../../../src/api/client";
import { prepareVote } from "../../../src/pages/proposal/vote/secret/voter";
import { newTrusteeCode, TrusteeKeys } from "../../../src/trustee/trustee-code";
import { signInWithWallet } from "../../../src/wallet/sign-in";
import { sendDelegation } from "../../../src/wallet/token-calls";
import { signInText } from "../../mock/routes/wallet-account.mjs";
import { cacheCurveResults } from "../verify/curve-cache";
import { readCase, serve } from "../verify/stand-in";
import { alterations, seeded } from "./altered";

cacheCurveResults();

const [ADDRESS, OTHER] = ["ab", "cd"].map((digits) => `0x${digits.repeat(20)}`);

/** Returns the first parameter of what `use` asks the wallet, which declines; undefined if it asks nothing. */
async function asked(use) {
  const request = vi.fn(async ({ method }) => (method === "eth_chainId" ? "0x1" : Promise.reject({ code: 4001 })));
  await use({ address: ADDRESS, provider: { request } }).catch(() => {});
  return request.mock.calls.map(([call]) => call).find(({ method }) => /sign|send/.test(method))?.params[0];
}

afterEach(() => vi.restoreAllMocks());

describe("a sign-in", () => {
  const ORIGIN = "https://vote.example.org";
  const HONEST = signInText(ORIGIN, { address: ADDRESS, chainId: 1 });
  const signed = async (message, chainId = 1) => {
    vi.stubGlobal("location", { origin: ORIGIN });
    vi.spyOn(api, "post").mockResolvedValue({ data: { message } });
    const hex = await asked((wallet) => signInWithWallet(wallet, chainId));
    return hex && Buffer.from(hex.slice(2), "hex").toString();
  };

  it("lets the platform choose only the nonce, the times and the capitals of the address", async () => {
    const below = seeded(0);
    const fixedPart = (text) => text.replace(/(Nonce: )[\da-f]+|(At: |Time: )[\dTZ:-]{20}/g, "$1$2");
    const checksummed = HONEST.replace("abab", "AbaB");
    expect([await signed(HONEST), await signed(checksummed)]).toEqual([HONEST, checksummed]);

    for (let at = 0; at <= HONEST.length; at++) {
      for (const put of ["", "7", "x \n"[below(3)] + HONEST.charAt(at)]) {
        const text = await signed(HONEST.slice(0, at) + put + HONEST.slice(at + 1));
        expect(fixedPart(text ?? HONEST)).toBe(fixedPart(HONEST));
      }
    }
  });

  it.each([
    signInText("https://market.example.org", { address: ADDRESS, chainId: 1 }),
    signInText(ORIGIN, { address: OTHER, chainId: 1 }),
    signInText(ORIGIN, { address: ADDRESS, chainId: 10 }),
    `${HONEST}\nResources:\n- urn:recap:e30`,
    HONEST.replace(/\nNonce.*/s, "undefined"),
    `0x${"ab".repeat(32)}`,
    undefined,
  ])("refuses other text %#", async (message) => {
    expect(await signed(message)).toBeUndefined();
  });

  it("refuses text in place of a chain's id", async () => {
    const chainId = "1\nI sell my tokens.";

    expect(await signed(signInText(ORIGIN, { address: ADDRESS, chainId }), chainId)).toBeUndefined();
  });
});

it("sends only delegate() with one address", async () => {
  const sent = (contract, to) => asked((wallet) => sendDelegation(wallet, { chainId: "1", contract }, to));

  expect(await sent(OTHER, ADDRESS)).toEqual({
    from: ADDRESS,
    to: OTHER,
    chainId: "0x1",
    data: `0x5c19a95c${"0".repeat(24)}${ADDRESS.slice(2)}`,
  });
  expect(await sent(OTHER, `0x${OTHER.slice(2).padStart(64, "0")}${ADDRESS.slice(2)}`)).toBeUndefined();
  expect(await sent(undefined, ADDRESS)).toBeUndefined();
});

it("lets a passkey sign only for the host of the page", async () => {
  const ask = vi.fn().mockRejectedValue(new Error());
  vi.stubGlobal("navigator", { ...navigator, credentials: { create: ask, get: ask } });
  const options = {
    challenge: "AA",
    rpId: "example.org",
    rp: { id: "example.org", name: "A site" },
    user: { id: "AA" },
    allowCredentials: [],
    excludeCredentials: [],
    extensions: { appid: "https://example.org" },
  };

  await Promise.allSettled([createCredential(options), getCredential(options)]);

  expect(ask).toHaveBeenCalledTimes(2);
  expect(JSON.stringify(ask.mock.calls)).not.toContain("example.org");
});

it("encrypts nothing if a field of the election or of the vote as it is shown was changed", async () => {
  const { answers, json } = await readCase("voter-honest");
  serve(answers);
  const { id, title, body, choices, rules, endsAt } = json("");
  const { credential, ...logged } = json("/ballot/credential");
  const honest = { vote: { id, title, body, choices, rules }, logged };
  const encrypts = ({ vote, logged }) =>
    prepareVote({ ...vote, endsAt }, { ...logged, credential }).then(
      () => true,
      () => false,
    );
  // A record that is not in the log is waited for.
  vi.spyOn(globalThis, "setTimeout").mockImplementation((run) => setImmediate(run));

  expect(await encrypts(honest)).toBe(true);
  const ofFields = [...alterations(honest, seeded(0))].filter(({ path }) => path.lastIndexOf("/") > 0);
  for (const { path, altered } of ofFields) {
    expect(await encrypts(JSON.parse(JSON.stringify(altered))), path).toBe(false);
  }
});

it.each([{ threshold: "2" }, { threshold: 4 }, { index: 0 }, { index: "I agree" }, { size: 2.5 }])(
  "signs no trustee's certificate with %j",
  async (changes) => {
    const keys = await TrusteeKeys.of(newTrusteeCode());
    const place = { size: 3, threshold: 2, index: 1 };

    await expect(keys.certificate(place)).resolves.toBeDefined();
    await expect(keys.certificate({ ...place, ...changes })).rejects.toThrow("no such seat");
  },
);
