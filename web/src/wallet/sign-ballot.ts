// Lets a wallet sign the ballot that this page has built. Of two signed ballots the one with the higher revision counts,
// so a new ballot gets a higher one than all that this browser has signed: docs/formats/token.md.

import { api } from "../api/client";
import type { Problem } from "../api/problem";
import { canonicalJson } from "../crypto/canonical-json";
import { WalletError } from "./provider";
import { confirmRevision } from "./questions";
import { canonicalChoice, canonicalReason, type ShownProposal, signedVoteOf } from "./shown-ballot";
import { type RememberedBallot, revisionOf, SignatureMemory, type SignedBallot } from "./signature-memory";
import { signTypedData } from "./signing";
import { type TypedBallot, typedBallot, withShares } from "./typed-ballot";
import type { Wallet } from "./wallet";

type UnsignedBallot = Omit<SignedBallot, "signed">;

/** The state left by this wallet's earlier attempts. */
export interface EarlierAttempts {
  /** The revision of the receipt that this browser keeps; 0 if none. */
  stored: number;
  /** The error response to the last attempt, if any. */
  refusal: Pick<Problem, "code" | "extensions"> | null;
}

const MAX_REVISION = 2 ** 31 - 1;

/**
 * Returns the signed ballot to cast, or null if the voter declines a confirmation. First casts any earlier signed
 * revisions that the platform lacks.
 */
export async function signBallot(
  wallet: Wallet,
  proposal: ShownProposal,
  made: UnsignedBallot,
  { stored, refusal }: EarlierAttempts,
): Promise<SignedBallot | null> {
  const { ballot, typedAs, offered } = await build(wallet.address, proposal, made);
  const revisionFromError = refusal?.code === "wrong-revision" ? checkedRevision(refusal.extensions["revision"]) : null;
  // While ballots are hidden, only a `wrong-revision` error reveals the next revision.
  const expected = revisionFromError ?? Math.max(offered, stored + 1);
  const memory = new SignatureMemory(proposal.id, wallet.address);
  const highest = Math.max(memory.highest, stored);
  const last = memory.all.find((one) => revisionOf(one) === highest);
  const isSameAsLastSigned = last !== undefined && canonicalJson(last.typed) === canonicalJson(typedAs(highest));
  const signAgainIfNeeded = async (one: RememberedBallot) =>
    refusal?.code === "invalid-signature" ? sign(wallet, memory, one.typed, one.ballot) : one.ballot;

  if (proposal.rules?.changeOfVote === "NONE" && last) {
    return isSameAsLastSigned || (await confirmRevision("only", highest)) ? signAgainIfNeeded(last) : null;
  }
  const isRetry = isSameAsLastSigned && highest > stored && (revisionFromError ?? 0) <= highest;
  const revision = isRetry ? highest : Math.max(highest + 1, expected);
  // The platform stores revisions without gaps.
  const missing = memory.all.filter((one) => revisionOf(one) >= expected && revisionOf(one) < revision);
  // A higher revision would also beat the ballots that the voter signs later on other devices.
  const question = revision > highest + 1 ? "elsewhere" : missing.length > 0 ? "earlier" : null;
  if (question && !(await confirmRevision(question, revision))) {
    return null;
  }
  const signed = isRetry
    ? await signAgainIfNeeded(last)
    : await sign(wallet, memory, typedAs(revision), ballot, highest);
  for (const one of missing) {
    await castEarlier(wallet, memory, one);
  }
  return signed;
}

/** Builds the ballot locally. The platform's typed data is only compared, to avoid signing a ballot it would reject. */
async function build(voter: string, proposal: ShownProposal, made: UnsignedBallot) {
  const vote = await signedVoteOf(proposal);
  const choice = canonicalChoice(made.choice, proposal);
  const body = { voter, ...contentOf({ ...made, choice }) };
  const { data } = await api.post("/api/v1/proposals/{id}/ballot/typed-data", { path: { id: vote.id }, body });
  const reason = canonicalReason(made.reason, `${data.typedData?.message?.reason}`);
  const plain = (revision: number) => typedBallot(vote, { voter, choice, reason, revision });
  const typedAs = (revision: number) => withShares(plain(revision), vote, choice) ?? plain(revision);
  const offered = checkedRevision(data.typedData?.message?.revision);
  if (canonicalJson(data.typedData) !== canonicalJson(plain(offered))) {
    throw new WalletError("wallet-other-message");
  }
  const { encrypted } = made;
  return { ballot: { choice, reason, ...(encrypted !== undefined && { encrypted }) }, typedAs, offered };
}

/** Remembers the signature before any caller can send it. */
async function sign(
  wallet: Wallet,
  memory: SignatureMemory,
  typed: TypedBallot,
  made: UnsignedBallot,
  highest = memory.highest,
): Promise<SignedBallot> {
  const { voter, revision, chainId } = typed.message;
  const signature = await signTypedData(wallet, Number(chainId), typed);
  // Another tab has signed meanwhile, perhaps with the same revision. This signature is dropped.
  if (memory.highest > highest) {
    throw new WalletError("wallet-busy");
  }
  const ballot = { ...made, signed: { voter, revision, signature } };
  memory.remember({ ballot, typed });
  return ballot;
}

/** Casts an earlier ballot to fill a revision gap. Signs again if needed, and ignores a revision already used. */
async function castEarlier(wallet: Wallet, memory: SignatureMemory, { ballot, typed }: RememberedBallot) {
  const path = { id: typed.message.proposal };
  const cast = (one: SignedBallot) =>
    api.put("/api/v1/proposals/{id}/ballot", { path, body: { ...contentOf(one), ...one.signed } });
  await cast(ballot)
    .catch(async (problem: Problem) =>
      problem.code === "invalid-signature" ? cast(await sign(wallet, memory, typed, ballot)) : Promise.reject(problem),
    )
    .catch((problem: Problem) => problem.code === "wrong-revision" || Promise.reject(problem));
}

function checkedRevision(named: unknown): number {
  if (typeof named !== "number" || !Number.isInteger(named) || named < 1 || named > MAX_REVISION) {
    throw new WalletError("wallet-other-message");
  }
  return named;
}

const contentOf = ({ choice, reason, encrypted }: UnsignedBallot) =>
  encrypted === undefined ? { choice, reason } : { encrypted };
