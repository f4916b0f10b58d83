// Verifies a secret vote on a trustee's device, and then sends the trustee's partial decryption ("opening") of its
// totals. That is allowed once per vote, after its end, and only for the trustee's own group and known log key.
import { api } from "../api/client";
import { Archive } from "../audit/verify/files/archive";
import type { ShownVote } from "../audit/verify/records";
import { verifyVote } from "../audit/verify/verify-vote";
import { encodePoint, timesBase } from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import { makeDecryption } from "../secret/decryption";
import type { TrusteeKeys } from "./trustee-code";

const CLOCK_ERROR_MS = 60_000;
/** The 14 days in which trustees may decrypt a result, plus one day for clock errors. */
const OPEN_WITHIN_MS = 15 * 86_400_000;
/** The extra time that a vote with paper ballots can wait for the tellers to enter them. */
const PAPER_WITHIN_MS = 14 * 86_400_000;

/** Why the device refuses to decrypt. Each has a text `refused.<name>`. */
export type DecryptionRefusal = "checks" | "log" | "group" | "time" | "few" | "twice";

export type Opening =
  | { refusal: DecryptionRefusal }
  /** The log is signed by another key than the one that the trustee knows. */
  | { newKey: string }
  /** All checks passed. The page shows the number of ballots before the trustee calls `send`. */
  | { ballots: number; endsAt: string; send(): Promise<void> };

/** Checks the log, electorate, ballots, weights and totals, also against the facts that this device has stored. */
export async function checkOpening(
  vote: Omit<ShownVote, "outcome" | "result">,
  keys: TrusteeKeys,
  encryptedShare: string,
  onProgress: (part: number) => void,
): Promise<Opening> {
  const path = { id: vote.id };
  const { memory } = keys;
  const share = await keys.open(encryptedShare);
  const zip = await api.file("/api/v1/proposals/{id}/ballots/export/encrypted-archive", { path });
  const result = JSON.parse(await (await Archive.open(zip)).text("result.json"));
  const unopened = { ...vote, outcome: "TALLYING", result, isUnopened: true };
  // Searches the whole log, because the same vote could appear anywhere in it with more ballots.
  const { findings, read } = await verifyVote(zip, unopened, onProgress, Infinity);
  // Shares contain the log key only since log format 2, so such a share rules out a format 1 vote.
  const posesAsOld = findings.reliesOnFormat1 && share.logKey !== undefined;
  if (posesAsOld || !read?.secret || read.signer === null || findings.wrong.size > 0) {
    const isOtherLog = (["forked", "stale", "restored"] as const).some((kind) => findings.wrong.has(kind));
    return { refusal: isOtherLog ? "log" : "checks" };
  }
  const { signer, isSealed, group } = read;
  const { trustees, election, tally, tallyHash, counted } = read.secret;
  const isOwn =
    trustees &&
    keys.isIn(trustees) &&
    trustees.keys.some((key) => encodePoint(key) === encodePoint(timesBase(share.secret)));
  if (!group || !isOwn || (memory.group ?? group) !== group) {
    return { refusal: "group" };
  }
  const since = Date.now() - Date.parse(result.endsAt);
  if (!(since > -CLOCK_ERROR_MS && since < OPEN_WITHIN_MS + (vote.rules.paper ? PAPER_WITHIN_MS : 0))) {
    return { refusal: "time" };
  }
  if (isSealed || memory.hasOpenedOther(vote.id, tallyHash)) {
    return { refusal: isSealed ? "few" : "twice" };
  }
  if ((memory.logKey ?? share.logKey ?? signer) !== signer) {
    return { newKey: signer };
  }
  const send = async () => {
    // Another tab may have been shown other totals meanwhile.
    ensure(!memory.hasOpenedOther(vote.id, tallyHash), "other totals of this vote were opened");
    memory.rememberGroup(group);
    memory.rememberLogKey(signer);
    memory.rememberOpened(vote.id, tallyHash);
    const decryption = await makeDecryption(election, tally, share.secret);
    await api.put("/api/v1/proposals/{id}/secret/decryption", { path, body: { decryption } });
  };
  return { ballots: counted.size, endsAt: result.endsAt, send };
}
