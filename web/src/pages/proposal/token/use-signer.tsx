import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import type { Choice } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { signBallot } from "../../../wallet/sign-ballot";
import { signInWithWallet } from "../../../wallet/sign-in";
import { SignatureMemory } from "../../../wallet/signature-memory";
import { connect, connectedWallet } from "../../../wallet/wallet";
import { walletId } from "../../../wallet/wallet-id";
import type { BallotSigner } from "../vote/cast/ballot-signer";
import { signedBallots } from "../vote/cast/send-ballot";
import { SigningFacts } from "./holder-facts";

const text = messages<typeof import("../../../i18n/token-vote.en.json")>("token-vote");

/** Keeps a secret choice in memory across the sign-in, which remounts the page. It is never stored. */
let interrupted: { shown: string; voterId: string; choice: Choice } | null = null;

export const hasVote = ({ weight }: Schemas["HolderStanding"]): boolean => weight !== "0";

/** Connects a wallet and lets it sign the ballots of one vote. */
export function useSigner(proposal: Schemas["Proposal"], isSignedIn: boolean): BallotSigner {
  const { id, title, body, choices, withdrawn, rules, actions, startsAt } = proposal;
  // A choice is only option numbers, so it is resumed only if the proposal's content is unchanged.
  const contentKey = JSON.stringify([id, title, body, choices, withdrawn, rules, actions, startsAt]);
  const chainId = Number(rules?.token?.chainId);
  const [accountAtMount] = useState(account.value?.id);
  const resumed =
    interrupted?.shown === contentKey && interrupted.voterId === accountAtMount ? interrupted.choice : null;
  const storedRevision = (address: string) =>
    signedBallots(id).find(({ voter }) => voter === address)?.receipt.revision ?? 0;
  return {
    action: text("cast"),
    facts: <SigningFacts proposal={proposal} />,
    audience: "token",
    isSignedIn,
    resumed,
    takeResumed() {
      const isWaiting = resumed !== null && interrupted !== null;
      interrupted = isWaiting ? null : interrupted;
      return isWaiting;
    },
    hasUnconfirmed() {
      const address = connectedWallet.value?.address;
      return address !== undefined && new SignatureMemory(id, address).highest > storedRevision(address);
    },
    async connect(choice) {
      const wallet = await connect().catch((failure) =>
        failure.code === "no-wallet" ? null : Promise.reject(failure),
      );
      if (wallet === null) {
        // The notice above the form already says that there is no wallet.
        return null;
      }
      const path = { id, address: wallet.address };
      const { data: holder } = await api.get("/api/v1/proposals/{id}/holders/{address}", { path });
      const voterId = await walletId(chainId, wallet.address);
      if (!hasVote(holder)) {
        return null;
      }
      if (rules?.secret && account.value?.id !== voterId) {
        interrupted = { shown: contentKey, voterId, choice };
        await signInWithWallet(wallet, chainId).catch((failure) => {
          interrupted = null;
          throw failure;
        });
        return null;
      }
      return async (ballot, refusal) => {
        const stored = storedRevision(wallet.address);
        const signed = await signBallot(wallet, proposal, ballot, { stored, refusal: refusal as Problem | null });
        return signed && { ...signed, key: ballot.key, voterId };
      };
    },
  };
}
