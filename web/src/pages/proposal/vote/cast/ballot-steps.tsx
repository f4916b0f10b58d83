import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { NewcomerPrompt } from "../../../../account/newcomer-prompt";
import { evictResponse } from "../../../../api/queries";
import type { Schemas } from "../../../../api/types";
import { NextVoteLink } from "../next-vote-link";
import { SealedOptions } from "../option-list";
import { StoredBallot } from "../stored-ballot";
import { useBallotStorageKey, useVoter } from "../voter-context";
import { BallotForm } from "./ballot-form";
import type { BallotSigner } from "./ballot-signer";
import {
  type CastBallot,
  clearPendingBallot,
  isReceiptOf,
  matchesStoredBallot,
  type PendingBallot,
  readPendingBallot,
} from "./send-ballot";
import { UnsentBallot } from "./unsent-ballot";

export interface BallotStepsProps {
  proposal: Schemas["Proposal"];
  /** The voter's newest ballot; null if there is none. */
  ballot: CastBallot | null;
  /** Explains the voter's weight. */
  weight?: ComponentChildren;
  signer?: BallotSigner;
  onStored(ballot: CastBallot): void;
}

/** Shows an eligible voter the form, the stored ballot, or the ballot of an earlier visit that got no answer. */
export function BallotSteps({ proposal, ballot, weight, signer, onStored }: BallotStepsProps) {
  const { id } = proposal;
  const { id: voterId, hasOnlyLink } = useVoter();
  const storageKey = useBallotStorageKey(id);
  const [isNew, setNew] = useState(false);
  const [isChanging, setChanging] = useState(signer?.resumed != null);
  const [unsent, setUnsent] = useState<PendingBallot | null>(() => readPendingBallot(storageKey));

  // True if the stored ballot matches an earlier visit's pending one, but its receipt failed the check.
  const [isDoubted, setDoubted] = useState(false);
  const hasArrived = unsent !== null && matchesStoredBallot(unsent, ballot) && !isDoubted;
  useEffect(() => {
    if (hasArrived && ballot !== null) {
      const settle = () => {
        clearPendingBallot(storageKey);
        setUnsent(null);
      };
      void isReceiptOf(ballot.receipt, id, voterId, unsent)
        .catch(() => false)
        .then((holds) => (holds ? settle() : setDoubted(true)));
    }
  }, [storageKey, hasArrived, ballot, id, voterId, unsent]);

  const finish = (receipt: Schemas["Receipt"], reason: string | null) => {
    setNew(true);
    setChanging(false);
    setUnsent(null);
    onStored({ choice: receipt.choice, reason, receipt });
    evictResponse("/api/v1/proposals/{id}/ballot/status", { path: { id } });
  };
  if (unsent !== null && !hasArrived) {
    return <UnsentBallot proposal={proposal} sent={unsent} onStored={finish} onDrop={() => setUnsent(null)} />;
  }
  const hasNextSteps = isNew && !hasOnlyLink && !signer;
  return (
    <>
      {weight}
      {ballot !== null && !isChanging ? (
        <StoredBallot proposal={proposal} ballot={ballot} isNew={isNew} onChange={() => setChanging(true)}>
          {hasNextSteps && <NextVoteLink after={id} />}
        </StoredBallot>
      ) : (
        <BallotForm
          proposal={proposal}
          ballot={ballot}
          signer={signer}
          onConnect={() => setChanging(true)}
          onStored={finish}
          onCancel={ballot === null ? null : () => setChanging(false)}
        />
      )}
      {hasNextSteps && !isChanging && <NewcomerPrompt />}
      {ballot !== null && !isChanging && <SealedOptions proposal={proposal} />}
    </>
  );
}
