// The reader's part in a meeting: presence, weight, proxies and ballots.
import { useEffect, useState } from "preact/hooks";
import type { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { usePolling } from "../../../components/loading/use-polling";
import { isOutcomeUnknown } from "../../proposal/vote/cast/send-ballot";
import { Outbox } from "../ballot/outbox";
import type { Floor, FloorVote } from "../core/types";

type MyFloor = Schemas["MyFloor"];

export interface Seat extends MyFloor {
  id: string;
  outbox: Outbox;
  /** Shows the answer to a write. */
  apply(answer: { data: MyFloor }): void;
}

/** The journal's last line that may concern this member, if they have not seen it. Most check-ins do not. */
export function unseenLine({ marks }: Floor, { mark, journal }: MyFloor): number | null {
  const line = marks[mark] ?? 0;
  return line > journal ? line : null;
}

/** Why a member gets no ballot; null if they get one. */
export function obstacleOf({ id, present, weight, holds }: Seat, { excluded }: FloorVote) {
  if (excluded.includes(id)) {
    return "excluded";
  }
  if (weight === "0" && !holds.some(({ confirmed }) => confirmed)) {
    return "no-vote";
  }
  return present ? null : "absent";
}

/** Null for guests and non-members, and while loading. */
export function useSeat(floor: Floor, id: string | null, hasOnlyLink: boolean): Seat | null {
  const { data, problem, reload } = useGet(id === null ? null : "/api/v1/meetings/{id}/floor/me", {
    path: { id: floor.meetingId },
  });
  const [written, setWritten] = useState<MyFloor | null>(null);
  const mine = written && written.journal > (data?.journal ?? -1) ? written : data;
  const unseen = mine && unseenLine(floor, mine);
  useEffect(() => {
    if (unseen !== null) {
      reload();
    }
  }, [unseen, reload]);
  usePolling(reload, problem !== null && isOutcomeUnknown(problem as Problem));

  const [outbox] = useState(() => new Outbox({ id: id ?? "", hasOnlyLink }));
  // biome-ignore lint/correctness/useExhaustiveDependencies: a vote that opens later has no ballot yet
  useEffect(() => {
    for (const { proposalId, phase } of id === null ? [] : floor.votes) {
      if (phase === "ACTIVE" || outbox.hasUnanswered(proposalId)) {
        void outbox.load(proposalId);
      }
    }
    return () => outbox.stop();
  }, []);
  return mine && id !== null ? { ...mine, id, outbox, apply: (answer) => setWritten(answer.data) } : null;
}
