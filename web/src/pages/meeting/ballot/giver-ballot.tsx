import { ChoiceSummary } from "../../../ballots/choice-summary";
import { messages } from "../../../i18n/messages";
import type { BallotProposal } from "../../proposal/vote/ballot-spec";
import { BallotBody } from "./ballot-body";
import { type BallotSet, useBallotInSet } from "./ballot-set";
import type { BallotOutbox } from "./outbox";
import { useBallot } from "./use-ballot";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props {
  proposal: BallotProposal;
  giverId: string;
  name: string;
  outbox: BallotOutbox;
  set: BallotSet;
  isReview: boolean;
  /** Drops this separate ballot, so that the proxy holder's own ballot counts for the giver again. */
  onDiscard(): void;
}

/** The separate ballot that a proxy holder casts for one giver (a member whom they represent). */
export function GiverBallot({ proposal, giverId, name, outbox, set, isReview, onDiscard }: Props) {
  const ballot = useBallot(proposal, outbox, giverId);
  const { choice, isEditable, stored } = ballot;
  useBallotInSet(set, ballot);
  const title = text("giver.title", { name });
  return isReview && !isEditable ? null : (
    <section class="stack tight giver-ballot" aria-label={title}>
      <h3 dir="auto">{title}</h3>
      {isReview && choice !== null ? (
        <ChoiceSummary {...ballot.spec} choice={choice} />
      ) : (
        <BallotBody ballot={ballot} />
      )}
      {isEditable && !stored && !isReview && (
        <button type="button" class="link" onClick={onDiscard}>
          {text("giver.join")}
        </button>
      )}
    </section>
  );
}
