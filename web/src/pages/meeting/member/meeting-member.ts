// The current user's presence, weight, proxies and ballots in a meeting.
import { useEffect, useState } from "preact/hooks";
import type { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { usePolling } from "../../../components/loading/use-polling";
import { isOutcomeUnknown } from "../../proposal/vote/cast/send-ballot";
import { BallotOutbox } from "../ballot/outbox";
import { subjectOf } from "../core/subject/subjects";
import type { Floor, Meeting } from "../core/types";
import { countedGiversOf, NO_TERMS, termsOf, type VoteTerms } from "./representation";

type MyFloor = Schemas["MyFloor"];

export interface MeetingMember extends MyFloor {
  id: string;
  outbox: BallotOutbox;
  /** Shows the response to a write. */
  apply(answer: { data: MyFloor }): void;
}

/**
 * If a newer attendance log entry may affect this member, its number; else null. Members are hashed into buckets:
 * `mark` is this member's bucket, and `marks` has the number of each bucket's latest entry.
 */
export function unseenJournalLine({ marks }: Floor, { mark, journal }: MyFloor): number | null {
  const line = marks[mark] ?? 0;
  return line > journal ? line : null;
}

/** The terms of the vote on the subject that the chair has called, also before it opens. */
export function currentVoteTerms(meeting: Meeting, floor: Floor): VoteTerms {
  const subject = meeting.details.form === "POSTAL" ? null : subjectOf(meeting, floor.subjectId);
  if (subject?.amendment) {
    return { excluded: floor.vote?.excluded ?? [], rules: subject.voting?.rules };
  }
  return subject ? termsOf(subject.item, floor) : NO_TERMS;
}

/** Null if the member gets a ballot. */
export function noBallotReason(member: MeetingMember, terms: VoteTerms) {
  if (terms.excluded.includes(member.id)) {
    return "excluded";
  }
  if (member.weight === "0" && countedGiversOf(member, terms).length === 0) {
    return "no-vote";
  }
  return member.present ? null : "absent";
}

/**
 * Loads the user's state in the meeting and resumes pending ballots. Null for guests and non-members, and while
 * loading.
 */
export function useMeetingMember(floor: Floor, id: string | null, hasOnlyLink: boolean): MeetingMember | null {
  const { data, problem, reload } = useGet(id === null ? null : "/api/v1/meetings/{id}/floor/me", {
    path: { id: floor.meetingId },
  });
  const [written, setWritten] = useState<MyFloor | null>(null);
  const mine = written && written.journal > (data?.journal ?? -1) ? written : data;
  const unseen = mine && unseenJournalLine(floor, mine);
  useEffect(() => {
    if (unseen !== null) {
      reload();
    }
  }, [unseen, reload]);
  usePolling(reload, problem !== null && isOutcomeUnknown(problem as Problem));

  const [outbox] = useState(() => new BallotOutbox({ id: id ?? "", hasOnlyLink }));
  // biome-ignore lint/correctness/useExhaustiveDependencies: a vote that opens later has no ballot yet
  useEffect(() => {
    for (const { proposalId, phase } of id === null ? [] : floor.votes) {
      if (phase === "ACTIVE" || outbox.hasUnanswered(proposalId)) {
        void outbox.load(proposalId);
      }
    }
    return () => outbox.stop();
  }, []);
  // A vote uses the proxies from its opening. If they change while it is open, load them from its electorate.
  const proxies = JSON.stringify([mine?.proxy, mine?.holds]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the opening of a vote must cost no request
  useEffect(() => {
    if (mine && floor.vote?.phase === "ACTIVE") {
      void outbox.loadOnce(floor.vote.proposalId);
    }
  }, [proxies]);
  return mine && id !== null ? { ...mine, id, outbox, apply: (answer) => setWritten(answer.data) } : null;
}
