// Checks a vote of ERC-20 token holders as far as possible without an RPC node. `./dao verify --rpc` does the rest.
import type { Rules } from "../../../count/model";
import { contentHashOf } from "../../../wallet/typed-ballot";
import { walletId } from "../../../wallet/wallet-id";
import type { Statement } from "../../statement/statement";
import type { Electorate } from "../electorate";
import type { Archive } from "../files/archive";
import type { Findings } from "../findings";
import { microsOf, type Records, type ShownVote } from "../records";
import { checkSignatures, isBlockNumber, type Signing } from "./token-signatures";

type Token = NonNullable<Rules["token"]>;

interface Holder {
  address: string;
  ownWeight: bigint;
}

/** Adds the signatures' caveats to a statement: an unsigned balance time, and unchecked contract signatures. */
export async function addSignings(
  statement: Statement,
  archive: Archive,
  signings: ReadonlyMap<string, Signing>,
): Promise<void> {
  const kinds = new Set(signings.values());
  if (kinds.has("KEY_WITHOUT_TIME")) {
    statement.remarks.add("unsigned-time");
  }
  const weights: bigint[] = [];
  for await (const line of kinds.has("CONTRACT_UNCHECKED") ? archive.lines("ballots.jsonl") : []) {
    const { voterId, weight } = JSON.parse(line);
    if (signings.get(voterId) === "CONTRACT_UNCHECKED" && weight !== "0") {
      weights.push(BigInt(weight));
    }
  }
  const weight = weights.reduce((all, one) => all + one, 0n);
  statement.contracts = { weight, ballots: weights.length, members: weights.length };
}

/** Returns how each ballot was signed, by voter id. */
export async function checkToken(
  archive: Archive,
  token: Token,
  { vote, records, electorate }: { vote: ShownVote; records: Records; electorate: Electorate },
  findings: Findings,
): Promise<Map<string, Signing>> {
  findings.limits.add("token");
  const { startsAt } = vote.result;
  const published = records.first("PUBLISHED");
  const { blockNumber, blockHash, blockTime, proxies, weightDecimals } = records.first("ELECTORATE");
  const latest = microsOf(startsAt) - Number(token.leadSeconds) * 1e6;
  findings.require(
    isBlockNumber(blockNumber) &&
      typeof blockHash === "string" &&
      /^0x[\da-f]{64}$/.test(blockHash) &&
      isTime(blockTime) &&
      (blockNumber === "0" || microsOf(blockTime) <= latest),
    "electorate",
  );
  findings.require(weightDecimals === `${token.weightDecimals}`, "electorate");
  findings.require(published.meetingId === undefined, "wording");

  const holders = await checkHolders(archive, token, findings);
  findings.require(
    proxies !== undefined || [...holders.values()].every(({ ownWeight }) => ownWeight > 0n),
    "electorate",
  );
  for (const { via, target, amount } of electorate.flows) {
    const [owner = "", ...between] = via;
    const isDirect = between.length === 0 && owner !== target && holders.has(target);
    const isWhole = amount > 0n && amount === holders.get(owner)?.ownWeight;
    findings.require(token.delegation === "TOKEN" && isDirect && isWhole, "electorate", owner);
  }
  const signed = { ...vote, system: vote.rules.system, token, startsAt, contentHash: await contentHashOf(published) };
  const frozenAt = isBlockNumber(blockNumber) ? BigInt(blockNumber) : 0n;
  return checkSignatures(archive, { vote: signed, frozenAt }, holders, findings);
}

/** Whether it is a UTC timestamp. `Date` alone also accepts other zones, and days that do not exist. */
function isTime(field: unknown): field is string {
  const whole = (time: string | null) => time?.replace(/\.\d+Z$/, "Z");
  return typeof field === "string" && whole(new Date(field).toJSON()) === whole(field);
}

/** Returns the token holders by id. */
async function checkHolders(archive: Archive, token: Token, findings: Findings): Promise<Map<string, Holder>> {
  const holders = new Map<string, Holder>();
  for await (const line of archive.lines("electorate.jsonl")) {
    const { voterId, address, ownWeight, receivedWeight } = JSON.parse(line);
    const own = BigInt(ownWeight);
    const isOwnId = /^0x[\da-f]{40}$/.test(address) && voterId === (await walletId(token.chainId, address));
    const hasWeight = own === 0n ? BigInt(receivedWeight) > 0n : own >= BigInt(token.minimum);
    findings.require(
      isOwnId && hasWeight && BigInt(address) !== 0n && !token.excluded.includes(address),
      "electorate",
      voterId,
    );
    holders.set(voterId, { address, ownWeight: own });
  }
  return holders;
}
