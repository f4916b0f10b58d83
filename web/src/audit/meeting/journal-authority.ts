// Checks that each line of a meeting's attendance log (journal) has an authorized author, or results from a notice.
import type { Findings } from "../verify/findings";
import { microsOf } from "../verify/records";
import type { Journal, JournalLine } from "./journal";
import type { RecordFields } from "./logged";

/** @param notices the notice, and then its corrections */
export function checkJournalAuthors(
  journal: Journal,
  notices: readonly RecordFields[],
  officers: ReadonlySet<unknown>,
  findings: Findings,
): void {
  // The log does not show whether a line came before or after a correction of the meeting's form.
  const hasBeenOnline = notices.some(({ form }) => form === "ONLINE" || form === "HYBRID");
  const undone = new Set<JournalLine>();
  for (const [index, line] of journal.entries()) {
    const { kind, memberId, holderId, undoes, postponed, carriedFrom } = line;
    findings.require(kind !== "PROXY" || (holderId !== null && holderId !== memberId), "proxies", memberId);
    findings.require(kind !== "IN" || notices.at(-1)?.form !== "POSTAL", "attendance", memberId);
    const earlier = undoes !== undefined && undoes <= index ? journal[undoes - 1] : undefined;
    const isConsistent =
      undoes === undefined ? !postponed : !!earlier && !undone.has(earlier) && repeats(line, earlier);
    if (earlier) {
      undone.add(earlier);
    }
    if (!findings.require(isConsistent, "attendance", memberId)) {
      continue;
    }
    if (postponed || carriedFrom) {
      findings.require(postponed ? isPostponement(line, notices) : isCarriedOver(line, notices), "notice", memberId);
    } else {
      const isAllowed = earlier ? mayUndo(line, earlier, officers) : mayEnter(line, officers, hasBeenOnline);
      findings.require(isAllowed, "officers", memberId);
    }
  }
}

const repeats = (undo: JournalLine, earlier: JournalLine) =>
  earlier.undoes === undefined &&
  !undo.carriedFrom &&
  undo.kind === earlier.kind &&
  undo.memberId === earlier.memberId &&
  undo.holderId === earlier.holderId;

function mayEnter({ kind, memberId, by, confirmedBy }: JournalLine, officers: ReadonlySet<unknown>, isOnline: boolean) {
  const isOwn = by === memberId && (kind !== "IN" || isOnline);
  return isOwn || (officers.has(by) && (kind !== "PROXY" || (officers.has(confirmedBy) && confirmedBy !== by)));
}

/** An officer cannot undo an unconfirmed line that another member entered for themselves. */
const mayUndo = (undo: JournalLine, { by, memberId, confirmedBy }: JournalLine, officers: ReadonlySet<unknown>) =>
  officers.has(undo.by) && (by !== memberId || confirmedBy !== null || undo.by === by);

const isCarriedOver = ({ kind, at, heldAt }: JournalLine, [first]: readonly RecordFields[]) =>
  kind === "PROXY" && heldAt === null && microsOf(at) <= microsOf(String(first?.at));

const isPostponement = (line: JournalLine, notices: readonly RecordFields[]) =>
  notices.some(
    ({ at, startsAt }, i) =>
      i > 0 && startsAt !== notices[i - 1]?.startsAt && microsOf(String(at)) === microsOf(line.at),
  );
