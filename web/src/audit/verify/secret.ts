// Checks the encrypted side of a secret vote, and that it has exactly the ballots and weights of the log.
import type { Sums } from "../../count/model";
import { sha256Hex } from "../../crypto/sha256";
import { sumsOf } from "../../secret/election";
import { checkPublicData, type PublicData } from "../../secret/public-data";
import type { SecretBallot } from "./ballots";
import type { Archive } from "./files/archive";
import type { Findings } from "./findings";
import type { Records, ShownVote } from "./records";

interface Context {
  vote: ShownVote;
  records: Records;
  ballots: readonly SecretBallot[];
}

/** Verifies the election data (`election.bel`). Returns null if it is invalid. `sums` is null until decrypted. */
export async function checkSecret(
  archive: Archive,
  context: Context,
  findings: Findings,
  onProgress: (part: number) => void,
): Promise<{ data: PublicData; cast: Sums["cast"]; sums: Sums | null } | null> {
  const { vote, records, ballots } = context;
  const data = await checkPublicData(await archive.bytes("election.bel"), vote, onProgress).catch(() => null);
  if (data === null) {
    findings.require(false, "encrypted");
    return null;
  }
  const listed = await archive.text("credentials.txt");
  findings.require(await isLogged(data, listed, context), "encrypted");
  const credentials = new Map(listed.split("\n").map((line) => line.split(" ") as [string, string]));
  for (const { fields } of records.of("INVITEE_ADMITTED")) {
    credentials.set(String(fields.voterId), credentials.get(String(fields.inviteeId)) ?? "");
  }
  const unclaimed = new Map(data.counted);
  for (const { voterId, hash, weight } of ballots) {
    const counted = unclaimed.get(hash);
    findings.require(unclaimed.delete(hash) && counted?.credential === credentials.get(voterId), "ballot", voterId);
    findings.require(counted === undefined || counted.weight === weight, "weight", voterId);
  }
  findings.require(unclaimed.size === 0, "encrypted");
  const cast = { weight: ballots.reduce((all, { weight }) => all + weight, 0n), ballots: BigInt(ballots.length) };
  return { data, cast, sums: data.totals && { ...sumsOf(data.election, vote.rules, data.totals), cast } };
}

async function isLogged(
  { election, trustees, trusteesHash, tallyHash }: PublicData,
  credentials: string,
  { vote, records }: Context,
): Promise<boolean> {
  const [setup, ...otherSetups] = records.of("SECRET_SETUP");
  const [tally, ...otherTallies] = records.of("SECRET_TALLY");
  return (
    otherSetups.length + otherTallies.length === 0 &&
    election.electorateRoot === vote.result.electorateRoot &&
    setup?.fields.electionHash === (await sha256Hex(election.text)) &&
    setup.fields.trusteesHash === trusteesHash &&
    (setup.fields.trusteeIds as unknown[]).length === (trustees?.keys.length ?? 0) &&
    setup.fields.credentialsHash === (await sha256Hex(credentials)) &&
    tally?.fields.tallyHash === tallyHash
  );
}
