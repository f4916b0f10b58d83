// All ballots of a postal vote on one page: choose, review, send. Each is an ordinary ballot with its own receipt.
import "../../chunks/subject";
import { useRef, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { introOf } from "../../../ballots/candidates";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { Button } from "../../../components/form/button";
import { ignoreEnter } from "../../../components/form/ignore-enter";
import { fillsSeats } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import type { BallotProposal } from "../../proposal/vote/ballot-spec";
import { BallotFacts } from "../../proposal/vote/cast/ballot-facts";
import { ItemText } from "../core/subject/item-text";
import type { MeetingMember } from "../member/meeting-member";
import { exclusionSentences, Sentences, type VoteTerms } from "../member/representation";
import { BallotBody } from "./ballot-body";
import { BallotProxies } from "./ballot-proxies";
import { type BallotSet, useBallotInSet, useBallotSet, validateBallots } from "./ballot-set";
import { useBallot } from "./use-ballot";
import { WeightWarning } from "./weight-warning";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");
const voteText = messages<typeof import("../../../i18n/vote.en.json")>("vote");

/** An open vote, with the number and the terms of its item. */
export interface PostalVote {
  proposal: BallotProposal;
  number: string;
  terms: VoteTerms;
}

interface PostalBallotsProps {
  votes: PostalVote[];
  member: MeetingMember;
}

export default function PostalBallots({ votes, member }: PostalBallotsProps) {
  const proposals = votes.map(({ proposal }) => proposal);
  const set = useBallotSet();
  const [isReview, setReview] = useState(false);
  const [isEmpty, setEmpty] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  const states = useStore(member.outbox.ballots);
  const counted = proposals.filter(({ id }) => states[id]?.stored && !states[id].pending).length;
  // A ballot for a proxy giver cannot be skipped: the member's own ballot would then cast the giver's weight.
  const chosen = () => set.editable().filter(({ choice, giverId }) => choice !== null || giverId);
  const isBusy = isReview && chosen().some((one) => one.isChecking || one.isEncrypting);

  const switchStep = (toReview: boolean) => {
    setReview(toReview);
    form.current?.querySelector("h2")?.focus();
  };
  const submit = async (event: Event) => {
    event.preventDefault();
    setEmpty(chosen().length === 0);
    if (!validateBallots(chosen(), form.current)) {
      return;
    }
    if (isReview) {
      await Promise.all(chosen().map((one) => one.send()));
      switchStep(false);
    } else if (chosen().length > 0) {
      switchStep(true);
    }
  };
  // If the notes on secrecy and on changing a ballot are the same for all votes, they are shown once.
  const [first] = proposals;
  const sharesFacts = proposals.every(
    ({ rules }) => !rules?.secret && rules?.changeOfVote === first?.rules?.changeOfVote,
  );
  return (
    <form
      ref={form}
      class="vote stack postal"
      onSubmit={submit}
      onKeyDown={ignoreEnter}
      onInput={() => setEmpty(false)}
      noValidate
    >
      <h2 tabIndex={-1} aria-live="polite">
        {isReview
          ? voteText("review")
          : counted > 0
            ? text("postal.counted", { counted, all: proposals.length })
            : voteText("title")}
      </h2>
      {votes.map((vote) => (
        <PostalItem key={vote.proposal.id} {...{ ...vote, member, set, isReview }} hasFacts={!sharesFacts} />
      ))}
      {isReview && sharesFacts && first && <BallotFacts proposal={first} />}
      {isEmpty && (
        <p class="error" role="alert">
          {text("postal.empty")}
        </p>
      )}
      {set.editable().length > 0 && (
        <div class="row">
          <Button
            type="submit"
            kind="primary"
            label={text(isReview ? "postal.send" : "postal.review")}
            disabled={isBusy}
            aria-busy={isBusy}
          />
          {isReview && <Button label={voteText("back")} onClick={() => switchStep(false)} />}
        </div>
      )}
    </form>
  );
}

interface ItemProps extends PostalVote {
  member: MeetingMember;
  set: BallotSet;
  isReview: boolean;
  hasFacts: boolean;
}

function PostalItem({ proposal, number, terms, member, set, isReview, hasFacts }: ItemProps) {
  const { id, title, rules } = proposal;
  // Load the proposal: the agenda does not list candidates who withdrew during the vote.
  const withdrawn = useGet(fillsSeats(rules ?? {}) ? "/api/v1/proposals/{id}" : null, { path: { id } }).data?.withdrawn;
  const ballot = useBallot({ ...proposal, withdrawn: withdrawn ?? [] }, member.outbox);
  const { isEditable, choice } = ballot;
  useBallotInSet(set, ballot);
  return isReview && !isEditable && !set.editable().some((one) => one.proposal.id === id) ? null : (
    <section class="card my-vote" data-vote={id} aria-labelledby={`title-${id}`}>
      <h3 id={`title-${id}`} dir="auto">
        {number}. {title}
      </h3>
      {!isReview && <ItemText of={{ body: introOf(proposal) }} />}
      {!isReview && <Sentences of={exclusionSentences(member, terms)} />}
      {!isReview ? (
        !terms.excluded.includes(member.id) && <BallotBody ballot={ballot} isLate={member.weight !== "0"} />
      ) : !isEditable ? null : choice === null ? (
        <p class="quiet">{text("postal.skipped")}</p>
      ) : (
        <ChoiceSummary {...ballot.spec} choice={choice} />
      )}
      <BallotProxies {...{ ballot, member, terms, set, isReview }} />
      {isReview && hasFacts && choice !== null && (
        <BallotFacts proposal={proposal}>
          <WeightWarning proposal={proposal} member={member} totals={null} />
        </BallotFacts>
      )}
    </section>
  );
}
