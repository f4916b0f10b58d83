// Checks a secret vote's encryption key and options against the public log and the trustees' keys, before voting.
import type { Schemas } from "../api/types";
import { hasStandardSideLabels } from "../ballots/sides";
import { canonicalJson } from "../crypto/canonical-json";
import { ensure } from "../crypto/invalid-proof";
import { sha256Hex } from "../crypto/sha256";
import type { Election, SecretVote } from "../secret/election";
import { checkTrustees } from "../secret/trustees";
import { checkInclusion, fetchInclusion, type Inclusion } from "./log/inclusion";
import { formatFingerprint } from "./log/note";
import type { LogFault } from "./log/remembered";

/** A secret vote with the text and end time that the voter sees. */
export type WordedVote = SecretVote & { title: string; body: string; endsAt: string };

/** The trustees who share the key: `needed` out of `all` must take part to decrypt, in addition to the server. */
export interface KeyHolders {
  needed: number;
  all: number;
  fingerprint: string;
}

/** The election key failed its checks, so this device refuses to encrypt with it. */
export class KeyRefusedError extends Error {
  /** @param fault set if the log does not continue the one that this browser remembers */
  constructor(readonly fault: LogFault | null) {
    super("The key of the vote is not the one in the public log");
    this.name = "KeyRefusedError";
  }
}

/** Retry delays: the inclusion proof of a vote that has just opened appears about a second later. */
const PROOF_DELAYS_MS = [1000, 1000, 2000];

/** Returns the key's trustees; null if only the server holds it. Throws `KeyRefusedError` if a check fails. */
export async function checkElectionKey(
  vote: WordedVote,
  election: Election,
  { setup, trustees, published }: Schemas["BallotCredential"],
): Promise<KeyHolders | null> {
  const [checked] = await Promise.all([
    checkKeyHolders(vote.id, election, setup, trustees),
    checkWording(vote, published),
  ]).catch(() => Promise.reject(new KeyRefusedError(null)));
  const inclusions = await Promise.all(
    [setup, published].map(async (record) => awaitInclusion(vote.id, await sha256Hex(record))),
  );
  for (const inclusion of inclusions) {
    const fault = inclusion ? await checkInclusion(inclusion) : "entries";
    if (fault !== null) {
      throw new KeyRefusedError(fault === "entries" || fault === "signature" ? null : fault);
    }
  }
  return checked;
}

/** Checks the text, options and rules against the log, because the election has only option numbers. */
async function checkWording({ title, body, choices, rules, endsAt }: WordedVote, published: string): Promise<void> {
  ensure(hasStandardSideLabels({ rules, choices }), "the options are not those of a vote for or against");
  const record = JSON.parse(published);
  const logged = [record.kind, record.title, record.bodyHash, record.choices];
  ensure(
    JSON.stringify(logged) === JSON.stringify(["PUBLISHED", title, await sha256Hex(body), choices]),
    "the log has another text or other options",
  );
  const latestEnd = Date.parse(record.endsAt) + Number(rules.ending?.extensionSeconds ?? 0) * 1000;
  ensure(
    record.rulesHash === (await sha256Hex(canonicalJson(rules))) &&
      (rules.ending?.chair === true || Date.parse(endsAt) <= latestEnd),
    "the log has other rules or an earlier end",
  );
}

async function checkKeyHolders(
  proposalId: string,
  election: Election,
  setup: string,
  trustees: string,
): Promise<KeyHolders | null> {
  const record = JSON.parse(setup);
  ensure(
    record.kind === "SECRET_SETUP" &&
      record.proposalId === proposalId &&
      record.electionHash === (await sha256Hex(election.text)) &&
      record.trusteesHash === (await sha256Hex(trustees)),
    "the record is of another election",
  );
  const [, group] = await checkTrustees(trustees, election.key);
  return group
    ? { needed: group.threshold, all: group.keys.length, fingerprint: formatFingerprint(group.fingerprint) }
    : null;
}

async function awaitInclusion(proposalId: string, hash: string): Promise<Inclusion | null> {
  let inclusion = await fetchInclusion(proposalId, hash);
  for (const delay of PROOF_DELAYS_MS) {
    inclusion ??= await new Promise((resolve) => setTimeout(resolve, delay)).then(() =>
      fetchInclusion(proposalId, hash),
    );
  }
  return inclusion;
}
