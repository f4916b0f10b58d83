// A Safe with its real contracts signs in and votes through the API. Its ballots follow docs/formats/token.md alone.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { concat, encodeFunctionData, hashMessage, hashTypedData, serializeErc6492Signature, zeroAddress } from "viem";
import { anvil } from "viem/chains";
import { expect, it } from "vitest";
import { newAccount } from "../injected-wallet";
import { attempt, chain, deploy, deployToken, mined, NODE, pastLead, SITE, signIn, until, verify } from "./chain";
import { call, newHandle } from "./mailbox";

const ARTIFACTS = new URL(
  "../../node_modules/@safe-global/safe-smart-account/build/artifacts/contracts/",
  import.meta.url,
);
const artifact = (folder: string, name: string) =>
  JSON.parse(readFileSync(new URL(`${folder}/${name}.sol/${name}.json`, ARTIFACTS), "utf8"));
const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");

/** A Safe of three owners that needs two. It has its address before it is deployed. */
async function newSafe() {
  const [safe, factory] = [artifact(".", "Safe"), artifact("proxies", "SafeProxyFactory")];
  const handler = await deploy(artifact("handler", "CompatibilityFallbackHandler"));
  // A Safe wants its signatures in this order.
  const owners = Array.from({ length: 3 }, newAccount).sort(
    (one, other) => Number(one.address) - Number(other.address),
  );
  const setup = [owners.map((owner) => owner.address), 2n, zeroAddress, "0x", handler, zeroAddress, 0n, zeroAddress];
  const creation = {
    address: await deploy(factory),
    abi: factory.abi,
    functionName: "createProxyWithNonce",
    args: [await deploy(safe), encodeFunctionData({ abi: safe.abi, functionName: "setup", args: setup }), 0n],
  };
  const { result: address } = await chain.simulateContract(creation);
  const method = (functionName: string, ...args) => ({ address, abi: safe.abi, functionName, args });
  const signedBy = async (count: number, hash) =>
    concat(await Promise.all(owners.slice(0, count).map((owner) => owner.sign({ hash }))));
  return {
    address,
    deploy: () => mined(chain.writeContract(creation)),
    /** The signature of `count` owners, wrapped by ERC-6492 while there is no contract. */
    async sign(count: number, message) {
      const domain = { chainId: anvil.id, verifyingContract: address };
      const types = { SafeMessage: [{ name: "message", type: "bytes" }] };
      const signature = await signedBy(
        count,
        hashTypedData({ domain, types, primaryType: "SafeMessage", message: { message } }),
      );
      return (await chain.getCode({ address }))
        ? signature
        : serializeErc6492Signature({ address: creation.address, data: encodeFunctionData(creation), signature });
    },
    async requireAllOwners() {
      const change = [
        address,
        0n,
        encodeFunctionData(method("changeThreshold", 3n)),
        0,
        0n,
        0n,
        0n,
        zeroAddress,
        zeroAddress,
      ];
      const hash = await chain.readContract(method("getTransactionHash", ...change, 0n));
      await mined(chain.writeContract(method("execTransaction", ...change, await signedBy(2, hash))));
    },
  };
}

/** The first revision has the older type. */
function ballotHash({ id, actionsHash, body, choices, rules, rulesHash, spaceId, startsAt, title }, ballot) {
  const { chainId, contract, leadSeconds } = rules.token;
  const balancesAt = `${new Date(Date.parse(startsAt) - leadSeconds * 1000).toISOString().slice(0, 19)}Z`;
  const ofToken = { chainId, token: contract, balancesAt };
  const content = JSON.stringify({ actionsHash, bodyHash: sha256(body), choices, rulesHash, spaceId, startsAt, title });
  const manual = readFileSync(new URL("../../../docs/formats/token.md", import.meta.url), "utf8");
  const fields = /^Ballot\((.*)\)$/m
    .exec(manual)[1]
    .split(",")
    .map((field) => field.split(" "))
    .filter(([, name]) => ballot.revision > 1 || !(name in ofToken));
  return hashTypedData({
    domain: { name: "REChain DAO", version: "1" },
    types: { Ballot: fields.map(([type, name]) => ({ type, name })) },
    primaryType: "Ballot",
    message: { ...ballot, ...ofToken, proposal: id, title, contentHash: `0x${sha256(content)}` },
  });
}

async function openVote(admin, contract: string) {
  const token = `/chains/${anvil.id}/tokens/${contract}`;
  await admin.send(`PUT ${token}`);
  const space = await admin.send("POST /spaces", {
    slug: newHandle("grove"),
    name: "Grove",
    template: "TOKEN_COMMUNITY",
    token: { chainId: anvil.id, contract },
  });
  await expect.poll(() => admin.send(`GET ${token}`), { interval: 500 }).toMatchObject({ state: "READY" });
  await pastLead();
  const { id } = await admin.send("POST /proposals", {
    spaceId: space.id,
    title: "Which trees do we plant?",
    body: "Along the road.",
    system: "ranked-choice",
    choices: ["Oak", "Elm", "Ash"],
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    rules: { ending: { chair: true } },
  });
  await admin.send(`POST /proposals/${id}/publish`, {});
  await until(`/proposals/${id}/electorate`, { state: "READY" });
  return admin.send(`GET /proposals/${id}`);
}

it("counts the ballot of two of three owners, also after the Safe has raised its threshold", async () => {
  const [safe, other] = [await newSafe(), newAccount()];
  const { address } = safe;
  const contract = await deployToken({ [address]: "700", [other.address]: "300" });
  const signInBy = (owners: number) =>
    signIn({ address, signMessage: ({ message }) => safe.sign(owners, hashMessage(message)) });

  expect((await signInBy(1)).code).toBe("invalid-wallet-signature");
  const admin = await signInBy(2);
  expect(admin.user).toMatchObject({ displayName: address, wallet: { address: address.toLowerCase() } });

  const proposal = await openVote(admin, contract);
  const path = `/proposals/${proposal.id}`;
  const vote = async (owners: number, revision: number, words: string, choice: number[]) => {
    const ballot = { voter: address, reason: "For the shade.", revision };
    const signature = await safe.sign(owners, ballotHash(proposal, { ...ballot, choice: words }));
    return (await attempt(`PUT ${path}/ballot`, { ...ballot, choice, signature })).json;
  };
  const refused = { code: "invalid-signature" };
  const stored = (revision: number) => ({ revision, voterId: admin.user.id, signatureBlock: expect.any(String) });

  expect(await vote(1, 1, '["Oak"]', [1])).toMatchObject(refused);
  expect(await vote(2, 1, '["Oak"]', [1])).toMatchObject(stored(1));
  expect(await chain.getCode({ address })).toBeUndefined();

  await safe.deploy();
  expect((await signInBy(2)).user.id).toBe(admin.user.id);
  expect(await vote(1, 2, '["Elm","Oak"]', [2, 1])).toMatchObject(refused);
  expect(await vote(2, 2, '["Elm","Oak"]', [1, 2])).toMatchObject(refused);
  expect(await vote(2, 2, '["Elm","Oak"]', [2, 1])).toMatchObject(stored(2));

  await safe.requireAllOwners();
  expect(await vote(2, 3, '["Ash"]', [3])).toMatchObject(refused);

  await admin.send(`POST ${path}/close`, {});
  await until(path, { state: "COMPLETED" });
  expect((await call(`GET ${path}/result`)).result.winners).toEqual([2]);
  expect(await verify(`${SITE}/p/${proposal.id}`)).toEqual({
    status: 3,
    output: expect.stringContaining("CHAIN NOT CHECKED"),
  });
  const { status, output } = await verify(`${SITE}/p/${proposal.id}`, "--rpc", NODE, "--scan");
  expect(status, output).toBe(0);
});
