// The form that casts a ballot: simple ones at once, others after a review. The choice stays as a draft until the
// server has stored it; a secret choice stays only in memory.

import { useEffect, useRef, useState } from "preact/hooks";
import { api } from "../../../../api/client";
import type { Schemas } from "../../../../api/types";
import type { KeyRefusedError } from "../../../../audit/election-key";
import { BallotFields } from "../../../../ballots/ballot-fields";
import { choiceToSend, isSameChoice, needsReview, validateBallot, withoutWithdrawn } from "../../../../ballots/kinds";
import { Button } from "../../../../components/form/button";
import { useDraft } from "../../../../components/form/drafts";
import { ignoreEnter } from "../../../../components/form/ignore-enter";
import { lazy } from "../../../../components/loading/lazy";
import type { Choice } from "../../../../count/model";
import { canHash } from "../../../../crypto/sha256";
import { type DisplayError, useDescribeError } from "../../../../i18n/errors";
import { messages } from "../../../../i18n/messages";
import { ballotSpecOf } from "../ballot-spec";
import { useBallotStorageKey } from "../voter-context";
import { BallotFacts } from "./ballot-facts";
import { BallotReview, useBallotReview } from "./ballot-review";
import type { BallotSigner } from "./ballot-signer";
import { ReasonDisclosure } from "./reason-disclosure";
import { newPendingBallot } from "./send-ballot";
import { UnconfirmedBallot } from "./unconfirmed-ballot";
import { useCastBallot } from "./use-cast-ballot";
import { useEncryption } from "./use-encryption";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");
const ballotText = messages<typeof import("../../../../i18n/ballot.en.json")>("ballot");

const KeyRefusal = lazy(() => import("../secret/key-refusal"), ["check", "secret"], null);

interface Props {
  proposal: Schemas["Proposal"];
  /** The stored ballot that this one would replace. */
  ballot: Pick<Schemas["MyBallot"], "choice" | "reason"> | null;
  /** Called before a wallet connects. The page then keeps this form open, even if that wallet has voted before. */
  onConnect(): void;
  onStored(receipt: Schemas["Receipt"], reason: string | null): void;
  onCancel: (() => void) | null;
  /** Set in token votes. The wallet then shows the ballot for signing, and there is no review step. */
  signer?: BallotSigner | undefined;
}

interface Draft {
  choice: Choice | null;
  reason: string;
}

export function BallotForm({ proposal, ballot, onConnect, onStored, onCancel, signer }: Props) {
  const spec = ballotSpecOf(proposal);
  const isSecret = !!spec.rules.secret;
  const before: Draft = { choice: isSecret ? null : (ballot?.choice ?? null), reason: ballot?.reason ?? "" };
  const [savedDraft, setSavedDraft, removeDraft] = useDraft<Draft>(
    `ballot/${useBallotStorageKey(proposal.id)}`,
    before,
  );
  const inMemory = useState({ ...before, choice: signer?.resumed ?? before.choice });
  const [draft, setDraft] = isSecret ? inMemory : [savedDraft, setSavedDraft];
  const { isChecking: isCheckingKey, encrypt, check: checkKey } = useEncryption(proposal, signer?.isSignedIn);
  const [wasKeyCheckedOnSubmit, setKeyCheckedOnSubmit] = useState(false);
  const [error, setError] = useState<string | null>(null);
  const [problem, setProblem] = useState<DisplayError | "offline" | null>(null);
  const [isLoading, setLoading] = useState(false);
  const describeError = useDescribeError();
  const { preview, open, close } = useBallotReview();
  const { casting, cast, retry } = useCastBallot(proposal.id, (receipt, sent) => {
    removeDraft();
    close();
    onStored(receipt, sent.reason);
  });
  const form = useRef<HTMLFormElement>(null);
  const hadReview = useRef(false);
  useEffect(() => {
    if (error !== null || (preview === null && hadReview.current)) {
      form.current?.querySelector<HTMLElement>(".ballot")?.focus();
    }
    hadReview.current = preview !== null;
  }, [error, preview]);

  const isLastStep = preview !== null || !!signer || !needsReview(spec);
  const isSent = casting.name === "sending" || casting.name === "unsure";
  const refusal = casting.name === "refused" ? casting.problem : null;
  const chosen = withoutWithdrawn(spec, draft.choice);
  const choice = choiceToSend(spec, chosen);
  const whileLoading = (work: Promise<unknown>) => {
    setLoading(true);
    work.catch(setProblem).finally(() => setLoading(false));
  };
  const review = async () => {
    const body = { choice, reason: draft.reason.trim() || null };
    open((await api.post("/api/v1/proposals/{id}/ballot/preview", { path: { id: proposal.id }, body })).data);
  };
  const send = async () => {
    if (signer) {
      onConnect();
    }
    const sign = signer && (await signer.connect(choice));
    if (sign === null) {
      return;
    }
    if (isSecret && !encrypt) {
      return checkKey().then(() => setKeyCheckedOnSubmit(true));
    }
    const unsigned = encrypt ? await encrypt(choice) : newPendingBallot(preview?.choice ?? choice, draft.reason);
    const ready = sign ? await sign(unsigned, refusal) : unsigned;
    if (ready) {
      cast(ready);
    }
  };
  // Resumes a ballot after the wallet's sign-in: asks for the signature once the election key is checked.
  useEffect(() => {
    if (!isCheckingKey && signer?.takeResumed()) {
      whileLoading(send());
    }
  });
  const submit = (event: Event) => {
    event.preventDefault();
    const ballotError = validateBallot(spec, chosen);
    const isUnchanged =
      ballot !== null &&
      !isSecret &&
      isSameChoice(draft.choice, before.choice) &&
      draft.reason === before.reason &&
      !signer?.hasUnconfirmed();
    setError(
      ballotError ? ballotText(ballotError.key, { count: ballotError.count }) : isUnchanged ? text("same") : null,
    );
    setProblem(null);
    if (ballotError || isUnchanged || isLoading || isSent) {
      return;
    }
    if (!isLastStep) {
      whileLoading(review());
    } else if (navigator.onLine) {
      whileLoading(send());
    } else {
      // Ballots are never queued offline, because the voter would think that they had voted.
      setProblem("offline");
    }
  };

  const action = !isLastStep ? "go-on" : ballot === null ? "cast" : "cast.again";
  const failure = problem ?? refusal;
  const messageOf = (one: DisplayError | "offline") =>
    one === "offline"
      ? text(isSecret ? "secret.offline" : "offline")
      : one.code === "state-conflict"
        ? text("outcome.NOT_OPEN")
        : describeError(one);
  const leave = preview ? close : onCancel;
  if (isSecret && !canHash()) {
    return <p class="error">{text("secret.needs-https")}</p>;
  }
  return (
    <form ref={form} class="stack" onSubmit={submit} onKeyDown={ignoreEnter} noValidate>
      {preview ? (
        <BallotReview proposal={proposal} preview={preview} reason={draft.reason} />
      ) : (
        <fieldset class="stack tight" disabled={isSent || (isLastStep && isLoading)}>
          <BallotFields
            {...spec}
            value={chosen}
            onChange={(next) => {
              setError(null);
              setDraft({ ...draft, choice: next });
            }}
            error={error}
          />
          {!isSecret && <ReasonDisclosure value={draft.reason} onChange={(reason) => setDraft({ ...draft, reason })} />}
          {isLastStep && <BallotFacts proposal={proposal} signer={signer} />}
        </fieldset>
      )}
      <div role="alert">
        {wasKeyCheckedOnSubmit && !failure && <p>{text("secret.checked")}</p>}
        {failure &&
          (failure !== "offline" && failure.name === "KeyRefusedError" ? (
            <KeyRefusal error={failure as KeyRefusedError} />
          ) : (
            <p class="error">{messageOf(failure)}</p>
          ))}
      </div>
      {casting.name === "unsure" ? (
        <UnconfirmedBallot {...casting} retry={retry} />
      ) : (
        <div class="row">
          {(preview === null || preview.weight !== undefined) && (
            // The key makes it another button, so that pressing Enter twice does not skip the review.
            <Button
              key={action}
              type="submit"
              kind="primary"
              label={signer?.action ?? text(action)}
              disabled={isCheckingKey && isLastStep}
              aria-busy={isLoading || isSent || (isCheckingKey && isLastStep)}
            />
          )}
          {leave && !isSent && <Button label={text(preview ? "back" : "keep")} onClick={leave} />}
        </div>
      )}
    </form>
  );
}
