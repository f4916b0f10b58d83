// Checks the election's key and prepares the encryption on a voter's device.
import type { Schemas } from "../../../../api/types";
import { checkElectionKey, KeyRefusedError, type WordedVote } from "../../../../audit/election-key";
import { prepareEncryption } from "../../../../secret/ballot";
import { readElection } from "../../../../secret/election";

/** Rejects with a `KeyRefusedError` unless the election is that of this vote, with the key that the log has. */
export async function prepareVote(vote: WordedVote, handed: Schemas["BallotCredential"]) {
  const election = await readElection(handed.election, vote).catch(() => Promise.reject(new KeyRefusedError(null)));
  const encrypt = prepareEncryption(vote, election, handed.credential);
  return { encrypt, holders: await checkElectionKey(vote, election, handed) };
}
