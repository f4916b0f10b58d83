// The form state of one ballot. Key the component by vote, so that live meeting updates never clear a choice.
import { useEffect, useState } from "preact/hooks";
import { choiceToSend, isSameChoice, validateBallot, withoutWithdrawn } from "../../../ballots/kinds";
import { useDraft } from "../../../components/form/drafts";
import type { Choice } from "../../../count/model";
import { canHash } from "../../../crypto/sha256";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import { type BallotProposal, ballotSpecOf } from "../../proposal/vote/ballot-spec";
import { newPendingBallot } from "../../proposal/vote/cast/send-ballot";
import { useEncryption } from "../../proposal/vote/cast/use-encryption";
import { useBallotStorageKey } from "../../proposal/vote/voter-context";
import type { BallotOutbox } from "./outbox";
import { slotOf } from "./slots";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");
const ballotText = messages<typeof import("../../../i18n/ballot.en.json")>("ballot");

const EMPTY: { choice: Choice | null; reason: string } = { choice: null, reason: "" };

export type Ballot = ReturnType<typeof useBallot>;

/** @param giverId the represented member, if a proxy holder casts this ballot separately for them */
export function useBallot(proposal: BallotProposal, outbox: BallotOutbox, giverId?: string) {
  const slot = slotOf(proposal.id, giverId);
  const spec = ballotSpecOf(proposal);
  const isSecret = !!spec.rules.secret;
  const state = useStore(outbox.ballots)[slot] ?? {};
  const savedDraft = useDraft(`ballot/${useBallotStorageKey(slot)}`, EMPTY);
  const [secretDraft, setSecretDraft] = useState(EMPTY);
  const [draft, setDraft] = isSecret ? [secretDraft, setSecretDraft] : savedDraft;
  const { isChecking, encrypt, check } = useEncryption(proposal);
  const [error, setError] = useState<string | null>(null);
  const [failure, setFailure] = useState<Error | null>(null);
  const [isEncrypting, setEncrypting] = useState(false);
  /** The hash of the stored ballot that the member is changing. */
  const [hashBeingChanged, setChanging] = useState<string>();
  const storedHash = state.stored?.receipt.ballotHash;
  const replacesProxyBallot = !giverId && !!state.stored?.receipt.castBy;
  const choice = withoutWithdrawn(spec, draft.choice);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a stored secret choice is not shown again
  useEffect(() => setSecretDraft(EMPTY), [storedHash]);

  const sendSecret = async (chosen: Choice) => {
    if (!canHash()) {
      setError(text("secret.needs-https"));
    } else if (encrypt) {
      void outbox.cast(proposal.id, await encrypt(chosen));
    } else {
      await check();
      setError(text("secret.checked"));
    }
  };
  return {
    ...state,
    slot,
    giverId,
    proposal,
    spec,
    choice,
    error,
    failure,
    isChecking,
    isEncrypting,
    isEditable: !state.pending && (state.stored ? hashBeingChanged === storedHash : !state.hasNoVote),
    change: () => setChanging(storedHash),
    keep: () => setChanging(undefined),
    choose(next: Choice | null): void {
      setError(null);
      setDraft({ ...draft, choice: next });
    },
    validate(): boolean {
      const ballotError = validateBallot(spec, choice);
      setError(ballotError && ballotText(ballotError.key, { count: ballotError.count }));
      return ballotError === null;
    },
    async send(): Promise<void> {
      const chosen = choiceToSend(spec, choice);
      if (isSecret) {
        setFailure(null);
        setEncrypting(true);
        await sendSecret(chosen).catch(setFailure);
        setEncrypting(false);
      } else if (state.stored && !replacesProxyBallot && isSameChoice(chosen, state.stored.choice)) {
        setChanging(undefined);
      } else {
        void outbox.cast(slot, newPendingBallot(chosen, ""));
      }
    },
  };
}
