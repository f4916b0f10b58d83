// What a voter's device does before it encrypts.
import type { Schemas } from "../api/types";
import { prepareEncryption } from "./ballot";
import { readElection } from "./election";
import { checkElectionKey, KeyRefusedError, type WordedVote } from "./election-key";

/** Rejects with a `KeyRefusedError` unless the election is that of this vote, with the key that the log has. */
export async function prepareVote(vote: WordedVote, handed: Schemas["BallotCredential"]) {
  const election = await readElection(handed.election, vote).catch(() => Promise.reject(new KeyRefusedError(null)));
  const encrypt = prepareEncryption(vote, election, handed.credential);
  return { encrypt, holders: await checkElectionKey(vote, election, handed) };
}
