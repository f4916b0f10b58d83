import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import type { Choice } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { signInWithWallet } from "../../../wallet/sign-in";
import { connect, signTypedData, type Wallet } from "../../../wallet/wallet";
import type { BallotSigner } from "../vote/cast/ballot-signer";
import { type PendingBallot, signedBallots } from "../vote/cast/send-ballot";
import { SigningFacts } from "./holder-facts";

const text = messages<typeof import("../../../i18n/token-vote.en.json")>("token-vote");

/** Carries a secret choice over the sign-in, after which the page is built anew. It is never stored. */
let interrupted: { proposalId: string; voterId: string; choice: Choice } | null = null;

export const hasVote = ({ weight }: Schemas["HolderStanding"]): boolean => weight !== "0";

/** Connects a wallet and lets it sign the ballots of one vote. */
export function useSigner(proposal: Schemas["Proposal"], isSignedIn: boolean): BallotSigner {
  const { id, rules } = proposal;
  const chainId = Number(rules?.token?.chainId);
  const [accountAtMount] = useState(account.value?.id);
  const resumed = interrupted?.proposalId === id && interrupted.voterId === accountAtMount ? interrupted.choice : null;
  return {
    action: text("cast"),
    facts: <SigningFacts proposal={proposal} />,
    isSignedIn,
    resumed,
    takeResumed() {
      const isWaiting = resumed !== null && interrupted !== null;
      interrupted = isWaiting ? null : interrupted;
      return isWaiting;
    },
    async connect(choice) {
      const wallet = await connect();
      const path = { id, address: wallet.address };
      const { data: holder } = await api.get("/api/v1/proposals/{id}/holders/{address}", { path });
      const { voterId } = holder;
      if (!hasVote(holder)) {
        return null;
      }
      if (rules?.secret && account.value?.id !== voterId) {
        interrupted = { proposalId: id, voterId, choice };
        await signInWithWallet(wallet, chainId).catch((failure) => {
          interrupted = null;
          throw failure;
        });
        return null;
      }
      return (ballot, refusal) => sign(id, wallet, chainId, { ...ballot, voterId }, refusal as Problem | null);
    },
  };
}

async function sign(
  id: string,
  wallet: Wallet,
  chainId: number,
  ballot: PendingBallot,
  refusal: Problem | null,
): Promise<PendingBallot> {
  const voter = wallet.address;
  const { choice, reason, encrypted } = ballot;
  const body = encrypted === undefined ? { voter, choice, reason } : { voter, encrypted };
  const { typedData } = (await api.post("/api/v1/proposals/{id}/ballot/typed-data", { path: { id }, body })).data;
  // Other typed data, such as a permit, could give the holder's tokens away.
  if (
    typedData.primaryType !== "Ballot" ||
    typedData.domain.name !== "REChain DAO" ||
    typedData.message.proposal !== id
  ) {
    throw new Error("The answer is no ballot of this vote");
  }
  // While ballots are hidden, the platform tells only the sender of a valid signature that a wallet has voted.
  const last = signedBallots(id).find((kept) => kept.voter === voter)?.receipt.revision ?? 0;
  const revision =
    refusal?.code === "wrong-revision"
      ? Number(refusal.extensions["revision"])
      : Math.max(typedData.message.revision, last + 1);
  const message = { ...typedData.message, revision };
  const signature = await signTypedData(wallet, chainId, { ...typedData, message });
  return { ...ballot, reason: message.reason || null, signed: { voter, revision, signature } };
}
