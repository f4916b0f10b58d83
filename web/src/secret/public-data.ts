// Verifies the public data of a secret vote (the Belenios file `election.bel`): every key, ballot, sum and decryption.

import { encodePoint, type Point, timesBase, timesPublic, ZERO } from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import { sha256Hex } from "../crypto/sha256";
import { checkBallot } from "./ballot";
import { checkDecryption, decrypt, type Totals } from "./decryption";
import { ciphertextCount, type Election, readElection, type SecretVote } from "./election";
import { type ChainEvent, readEvents } from "./events";
import { addUp, type Ciphertext, writeCiphertext } from "./proofs";
import { checkTrustees, type Group } from "./trustees";

export interface PublicData {
  election: Election;
  /** Null if the server alone holds the key. */
  trustees: Group | null;
  trusteesHash: string;
  /** The counted ballots, by their hash. */
  counted: Map<string, { credential: string; weight: bigint }>;
  tally: Totals;
  /** The hash of the event with the encrypted totals, which covers all before it. */
  tallyHash: string;
  /** The decrypted totals; null before the result. `tally` has the encrypted ones. */
  totals: bigint[][] | null;
}

/** Throws at the first failed check. It allows one ballot per voter, because our servers write only the last one. */
export async function checkPublicData(
  file: Uint8Array,
  vote: SecretVote,
  onProgress: (part: number) => void,
): Promise<PublicData> {
  const events = await readEvents(file);
  const setup = events.take("Setup");
  const election = await readElection(setup.named("election"), vote);
  const groups = await checkTrustees(setup.named("trustees"), election.key);
  const { counted, tally } = await addBallots(election, setup, events.takeAll("Ballot"), onProgress);
  events.take("EndBallots");
  const added = events.take("EncryptedTally");
  ensure(
    added.named("encrypted_tally") === JSON.stringify(tally.map((some) => some.map(writeCiphertext))),
    "a wrong sum",
  );
  const keys = groups.flatMap((group) => group.keys);
  const parts = new Map<number, Point[]>();
  for (const part of events.takeAll("PartialDecryption")) {
    const { owner } = JSON.parse(part.payload);
    parts.set(owner, await checkDecryption(election, tally, keys[owner - 1] as Point, part.named("payload")));
  }
  const totals = events.isOver() ? null : checkTotals(events.take("Result"), tally, decrypt(groups, tally, parts));
  ensure(events.isOver(), "an event follows the result");
  return {
    election,
    trustees: groups[1] ?? null,
    trusteesHash: await sha256Hex(setup.named("trustees")),
    counted,
    tally,
    tallyHash: added.hash,
    totals,
  };
}

async function addBallots(
  election: Election,
  setup: ChainEvent,
  ballots: readonly ChainEvent[],
  onProgress: (part: number) => void,
) {
  const unused = new Map<string, string>(JSON.parse(setup.named("credentials")).map((line: string) => line.split(",")));
  const counted: PublicData["counted"] = new Map();
  let tally: Totals = election.questions.map((question) =>
    new Array<Ciphertext>(ciphertextCount(question)).fill({ alpha: ZERO, beta: ZERO }),
  );
  for (const { payload } of ballots) {
    onProgress(counted.size / ballots.length);
    const { credential, choices } = await checkBallot(election, payload);
    const weight = BigInt(unused.get(credential) ?? 0);
    ensure(unused.delete(credential), "a credential is not listed, or has two ballots");
    counted.set(await sha256Hex(payload), { credential, weight });
    const weighed = ({ alpha, beta }: Ciphertext) =>
      weight === 1n ? { alpha, beta } : { alpha: timesPublic(alpha, weight), beta: timesPublic(beta, weight) };
    tally = tally.map((some, i) => some.map((total, j) => addUp([total, weighed(choices[i]?.[j] as Ciphertext)])));
  }
  return { counted, tally };
}

function checkTotals({ payload }: ChainEvent, tally: Totals, decrypted: readonly Point[]): bigint[][] {
  const { result } = JSON.parse(payload);
  const totals = tally.map((some, i) => some.map((_, j) => BigInt(result[i][j])));
  const isDecrypted = (total: bigint, i: number) =>
    total >= 0n && total < 2n ** 53n && encodePoint(timesBase(total)) === encodePoint(decrypted[i] as Point);
  ensure(totals.flat().every(isDecrypted), "a total is not the one that was decrypted");
  return totals;
}
