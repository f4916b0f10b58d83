// Checks that the public log has a meeting's steps (notice, votes, amendments, minutes) in a valid order.
import type { Entries } from "../verify/entries";
import type { Findings } from "../verify/findings";
import { type LoggedRecord, microsOf } from "../verify/records";
import { CLOCK_ERROR } from "./journal";
import { isCorrection } from "./notices";
import { breachOf, type MeetingStep, type StepEnding } from "./order";

/**
 * One vote in the log. `published`, `frozen` (its electorate) and `ended` are log positions. The times are epoch
 * microseconds; `heldAt` is set if the vote was held on paper and entered afterwards.
 */
export interface VoteLogSpan {
  published: number;
  frozen: number;
  ended: number;
  ending: StepEnding;
  startsAt: number;
  heldAt: number | null;
  /** False if it was logged by an older version, which did not keep this order across shards. */
  isCurrent: boolean;
}

export function spanOf(records: readonly LoggedRecord[], { positions }: Entries, ending: StepEnding): VoteLogSpan {
  const first = (wanted: string) => records.find(({ fields: { kind } }) => kind === wanted);
  const positionOf = (kind: string) => positions[first(kind)?.number ?? -1] ?? Infinity;
  const { startsAt, heldAt } = first("PUBLISHED")?.fields ?? {};
  const fieldOfNewerVersions =
    ending === "CANCELED" ? first("CANCELED")?.fields.by : first("ATTENDED")?.fields.removedRows;
  return {
    published: positionOf("PUBLISHED"),
    frozen: positionOf("ELECTORATE"),
    ended: positionOf(ending === "CANCELED" ? ending : "RESULT"),
    ending,
    startsAt: microsOf(String(startsAt)),
    heldAt: heldAt === undefined ? null : microsOf(String(heldAt)),
    isCurrent: fieldOfNewerVersions !== undefined,
  };
}

export function checkOrder(
  records: readonly LoggedRecord[],
  { positions }: Entries,
  votes: ReadonlyMap<string, VoteLogSpan>,
  findings: Findings,
): void {
  const steps = records.flatMap(({ number, fields }) => stepsOf(fields, positions[number] ?? 0, votes));
  const breachIn = (all: typeof steps) => breachOf(all.map(([, step]) => step));
  const isInTurn = checkVoteSequence(records, votes, findings);
  // First replays with each vote ending immediately, which tests the rules without the log positions.
  if (!findings.require(breachIn(steps) === null, "order")) {
    return;
  }
  const spans = [...votes.values()];
  const isInOrder =
    breachIn(steps.sort(([one], [other]) => one - other)) === null &&
    isInTurn &&
    spans.every(({ frozen }) => frozen > (positions[0] ?? 0));
  // A wrong order fails the check, unless an older version logged a vote: then it is reported as unprovable.
  if (!isInOrder && findings.require(!spans.every(({ isCurrent }) => isCurrent), "order")) {
    findings.limits.add("order");
  }
}

function stepsOf(
  fields: LoggedRecord["fields"],
  position: number,
  votes: ReadonlyMap<string, VoteLogSpan>,
): [number, MeetingStep][] {
  const [itemId, voteId] = [String(fields.itemId), String(fields.voteId)];
  if (fields.kind === "OPENED") {
    const vote = votes.get(voteId);
    const question = "baseHash" in fields ? "AMENDMENT" : "secondRoundOf" in fields ? "SECOND_ROUND" : "MOTION";
    return vote
      ? [
          [position, { kind: "opened", itemId, voteId, question, isAfterwards: vote.heldAt !== null }],
          [vote.ended, { kind: "ended", voteId, ending: vote.ending }],
        ]
      : [];
  }
  const step = new Map<unknown, MeetingStep>([
    ["NOTICE", isCorrection(fields) ? { kind: "corrected" } : { kind: "notice", isPostal: fields.form === "POSTAL" }],
    ["OFFICERS", { kind: "officers" }],
    ["AMENDED", { kind: "amended", itemId }],
    ["MINUTES", { kind: "minutes" }],
  ]).get(fields.kind);
  return step ? [[position, step]] : [];
}

/** Checks the times of each item's votes. Returns whether each was logged after the previous one ended. */
function checkVoteSequence(
  records: readonly LoggedRecord[],
  votes: ReadonlyMap<string, VoteLogSpan>,
  findings: Findings,
): boolean {
  const [last, lastDecided] = [new Map<unknown, VoteLogSpan>(), new Map<unknown, VoteLogSpan>()];
  let isInTurn = true;
  for (const { fields } of records.filter(({ fields: { kind } }) => kind === "OPENED")) {
    const [vote, decided] = [votes.get(String(fields.voteId)), lastDecided.get(fields.itemId)];
    if (vote) {
      isInTurn &&= vote.published > (last.get(fields.itemId)?.ended ?? -1);
      // Officers note the time of a vote on paper to the minute.
      const start = vote.heldAt === null ? vote.startsAt : vote.heldAt + CLOCK_ERROR;
      findings.require(!decided || start >= (decided.heldAt ?? decided.startsAt), "order");
      last.set(fields.itemId, vote);
      if (vote.ending !== "CANCELED") {
        lastDecided.set(fields.itemId, vote);
      }
    }
  }
  return isInTurn;
}
