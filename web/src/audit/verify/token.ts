// The checks of a token's vote that need neither a node nor secp256k1. `./dao verify --rpc` does the rest.
import type { Rules } from "../../count/model";
import { fromHex, sha256Hex } from "../../crypto/sha256";
import { walletId } from "../../wallet/wallet-id";
import type { Archive } from "./archive";
import type { Electorate } from "./electorate";
import type { Findings } from "./findings";
import type { Records, ShownVote } from "./records";

type Token = NonNullable<Rules["token"]>;

export async function checkToken(
  archive: Archive,
  token: Token,
  { vote, records, electorate }: { vote: ShownVote; records: Records; electorate: Electorate },
  findings: Findings,
): Promise<void> {
  findings.limits.add("token");
  const { blockNumber, blockHash, blockTime, proxies } = records.first("ELECTORATE");
  const latest = Date.parse(vote.result.startsAt) - Number(token.leadSeconds) * 1000;
  findings.require(
    /^\d+ 0x[\da-f]{64}$/.test(`${blockNumber} ${blockHash}`) &&
      (blockNumber === "0" || Date.parse(`${blockTime}`) <= latest),
    "electorate",
  );
  findings.require(records.scale.weightDecimals === Number(token.weightDecimals), "electorate");

  findings.require(records.first("PUBLISHED").meetingId === undefined, "wording");

  const weights = await checkHolders(archive, token, findings);
  findings.require(proxies !== undefined || ![...weights.values()].includes(0n), "electorate");
  for (const {
    via: [owner = "", ...between],
    target,
    amount,
  } of electorate.flows) {
    const isWhole = between.length === 0 && owner !== target && amount > 0n && amount === weights.get(owner);
    findings.require(token.delegation === "TOKEN" && isWhole, "electorate", owner);
  }
  for await (const line of archive.lines("ballots.jsonl")) {
    const { voterId, signature, receipt } = JSON.parse(line);
    const hash = /^0x([\da-f]{2})*$/.test(signature) && (await sha256Hex(fromHex(signature.slice(2))));
    findings.require(hash !== false && hash === receipt?.signatureHash, "ballot", voterId);
  }
}

/** Returns the own weights by the ids of the holders. */
async function checkHolders(archive: Archive, token: Token, findings: Findings): Promise<Map<string, bigint>> {
  const weights = new Map<string, bigint>();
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
    weights.set(voterId, own);
  }
  return weights;
}
