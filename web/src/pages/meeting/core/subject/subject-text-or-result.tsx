import { introOf } from "../../../../ballots/candidates";
import { messages } from "../../../../i18n/messages";
import type { FloorVote, Meeting } from "../types";
import { VoteResult } from "../vote/vote-result";
import { SubjectText } from "./subject-view";
import { hasOwnOptions, isVoidVote, proposalOf, type Subject } from "./subjects";

const text = messages<typeof import("../../../../i18n/meeting-officers.en.json")>("meeting-officers");

interface Props {
  meeting: Meeting;
  subject: Subject;
  vote: FloorVote | null;
}

/** Shows an item or amendment to the chair and on the projector: its text, or its result with the adopted text. */
export function SubjectTextOrResult({ meeting, subject, vote }: Props) {
  const { item, amendment } = subject;
  const proposal = vote && proposalOf(meeting, vote);
  const isCounted = vote?.phase === "CLOSED";
  const isAdopted = vote?.outcome === "SUCCEEDED" && (amendment !== null || !hasOwnOptions(item));
  const hasText = vote === null || isVoidVote(vote) || (proposal !== null && (!isCounted || isAdopted));
  // Only the intro is shown: candidates' photos and statements would push their names off the screen.
  const shown = proposal ?? { ...item.text, system: "", rules: null, ...item.voting };
  return (
    <>
      {isCounted && <VoteResult key={vote.proposalId} id={vote.proposalId} known={proposal} />}
      {isAdopted && (amendment !== null || shown.body.trim() !== "") && <h3>{text("adopted")}</h3>}
      {hasText && <SubjectText subject={subject} wording={{ ...shown, body: introOf(shown) }} />}
    </>
  );
}
