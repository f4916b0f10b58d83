import { useEffect, useRef, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { Ballot } from "../../../ballots/ballot";
import { flawOf, isSameChoice, needsReview, sentAs } from "../../../ballots/kinds";
import type { Choice } from "../../../count/ballots";
import { useDraft } from "../../../parts/form/drafts";
import { TextArea } from "../../../parts/form/field";
import { type Explained, useExplain } from "../../../words/problems";
import { words } from "../../../words/words";
import { termsOf } from "../terms";
import { useBallotName } from "../voter";
import { prepare } from "./cast";
import { BallotFacts } from "./facts";
import { Review, useReview } from "./review";
import { Unsure } from "./unsure";
import { useCast } from "./use-cast";

const text = words<typeof import("../../../words/vote.en.json")>("vote");
const ballots = words<typeof import("../../../words/ballot.en.json")>("ballot");
const LONGEST_REASON = 5000;

interface Props {
  proposal: Schemas["Proposal"];
  /** The one that would be replaced. */
  ballot: Pick<Schemas["MyBallot"], "choice" | "reason"> | null;
  onStored(receipt: Schemas["Receipt"], reason: string | null): void;
  onCancel: (() => void) | null;
}

interface Draft {
  choice: Choice | null;
  reason: string;
}

/** Casts a simple ballot at once, and others after a review. What was chosen is kept until the server has answered. */
export function BallotForm({ proposal, ballot, onStored, onCancel }: Props) {
  const terms = termsOf(proposal);
  const before: Draft = { choice: ballot?.choice ?? null, reason: ballot?.reason ?? "" };
  const [draft, setDraft, removeDraft] = useDraft<Draft>(`ballot/${useBallotName(proposal.id)}`, before);
  const [flaw, setFlaw] = useState<string | null>(null);
  const [problem, setProblem] = useState<Explained | "offline" | null>(null);
  const [isLoading, setLoading] = useState(false);
  const explain = useExplain();
  const { preview, open, close } = useReview();
  const { casting, cast, again } = useCast(proposal.id, (receipt, sent) => {
    removeDraft();
    close();
    onStored(receipt, sent.reason);
  });
  const form = useRef<HTMLFormElement>(null);
  const hadReview = useRef(false);
  useEffect(() => {
    if (flaw !== null || (preview === null && hadReview.current)) {
      form.current?.querySelector<HTMLElement>(".ballot")?.focus();
    }
    hadReview.current = preview !== null;
  }, [flaw, preview]);

  const isLastStep = preview !== null || !needsReview(terms);
  const isSent = casting.name === "sending" || casting.name === "unsure";
  const choice = sentAs(terms, draft.choice);
  const review = async () => {
    setLoading(true);
    try {
      const body = { choice, reason: draft.reason.trim() || null };
      open((await api.post("/api/v1/proposals/{id}/ballot/preview", { path: { id: proposal.id }, body })).data);
    } catch (failure) {
      setProblem(failure as Explained);
    } finally {
      setLoading(false);
    }
  };
  const submit = (event: Event) => {
    event.preventDefault();
    const found = flawOf(terms, draft.choice);
    const isSame = ballot !== null && isSameChoice(draft.choice, before.choice) && draft.reason === before.reason;
    setFlaw(found ? ballots(found.key, { count: found.count }) : isSame ? text("same") : null);
    setProblem(null);
    if (found || isSame || isLoading || isSent) {
      return;
    }
    if (!isLastStep) {
      void review();
    } else if (navigator.onLine) {
      cast(prepare(preview?.choice ?? choice, draft.reason));
    } else {
      // A vote is never kept for later: it would look cast.
      setProblem("offline");
    }
  };

  const isForNone = isSameChoice(choice, []) && flawOf(terms, choice) === null;
  const action = !isLastStep ? "go-on" : isForNone ? "cast.none" : ballot === null ? "cast" : "cast.again";
  const failure = problem ?? (casting.name === "refused" ? casting.problem : null);
  const say = (one: Explained | "offline") =>
    one === "offline" ? text("offline") : one.code === "state-conflict" ? text("outcome.NOT_OPEN") : explain(one);
  const leave = preview ? close : onCancel;
  return (
    <form ref={form} class="stack" onSubmit={submit} onKeyDown={ignoreEnter} noValidate>
      {preview ? (
        <Review proposal={proposal} preview={preview} reason={draft.reason} />
      ) : (
        <fieldset class="stack" disabled={isSent}>
          <Ballot
            {...terms}
            value={draft.choice}
            onChange={(next) => {
              setFlaw(null);
              setDraft({ ...draft, choice: next });
            }}
            flaw={flaw}
          />
          <Reason value={draft.reason} onChange={(reason) => setDraft({ ...draft, reason })} />
          {isLastStep && <BallotFacts proposal={proposal} />}
        </fieldset>
      )}
      <div role="alert">{failure && <p class="error">{say(failure)}</p>}</div>
      {casting.name === "unsure" ? (
        <Unsure {...casting} again={again} />
      ) : (
        <div class="row">
          {(preview === null || preview.weight !== undefined) && (
            // The key makes it another button, so that pressing Enter twice does not skip the review.
            <button key={action} type="submit" class="button primary" aria-busy={isLoading || isSent}>
              {text(action)}
            </button>
          )}
          {leave && !isSent && (
            <button type="button" class="button" onClick={leave}>
              {text(preview ? "back" : "keep")}
            </button>
          )}
        </div>
      )}
    </form>
  );
}

/** People press Enter on an option to choose it. Browsers would send the form. */
function ignoreEnter(event: KeyboardEvent): void {
  if (event.key === "Enter" && event.target instanceof HTMLInputElement) {
    event.preventDefault();
  }
}

/** Closed while it is empty, so that the options and the button fit on the screen of a phone. */
function Reason({ value, onChange }: { value: string; onChange(value: string): void }) {
  const [wasGiven] = useState(value !== "");
  return (
    <details open={wasGiven}>
      <summary>{text("reason.add")}</summary>
      <TextArea
        name="reason"
        label={text("reason")}
        hint={text("reason.hint")}
        rows={2}
        maxLength={LONGEST_REASON}
        value={value}
        onInput={(event) => onChange(event.currentTarget.value)}
      />
    </details>
  );
}
