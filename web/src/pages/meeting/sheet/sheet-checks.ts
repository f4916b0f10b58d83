// The checks behind the warnings for a sheet: the tellers' record of one vote's paper ballots, a row per voter.

import type { Rules } from "../../../count/model";
import type { WeightScale } from "../../../i18n/weights";
import { enteredVoterIds, type SheetValues, sheetRequest, type TellerSheet, weightsWith } from "./sheet-values";

/** The voters with neither an online ballot nor a row, except those whose proxy holder casts their weight. */
export function uncountedVoters({ missing, rows }: Pick<TellerSheet, "missing" | "rows">): string[] {
  const entered = new Set(rows.map(({ voterId }) => voterId));
  const unenteredIds = new Set(missing.map(({ voterId }) => voterId).filter((id) => !entered.has(id)));
  return missing.flatMap(({ voterId, holderId }) =>
    unenteredIds.has(voterId) && unenteredIds.has(holderId ?? voterId) ? voterId : [],
  );
}

/** Whether another officer has stored entries since this input began. An empty sheet does not count. */
export function isOutdated({ version }: SheetValues, sheet: TellerSheet): boolean {
  return version !== sheet.version && (sheet.rows.length > 0 || sheet.corrections.length > 0);
}

/** Merges two tellers' entries. Null if they disagree about a voter, or if either entered only totals (an urn). */
export function mergedValues(mine: SheetValues, stored: SheetValues): SheetValues | null {
  const choices = { ...mine.choices, ...stored.choices };
  const agree = Object.entries(mine.choices).every(([id, one]) => JSON.stringify(one) === JSON.stringify(choices[id]));
  return agree && !mine.isUrn && !stored.isUrn ? { ...stored, hands: mine.hands && stored.hands, choices } : null;
}

/** What is lost if the vote is counted without its paper ballots, including entries not yet sent. */
export function waiverLosses(sheet: TellerSheet, typed: SheetValues | null, officerId: string | undefined) {
  return {
    ballots: Math.max(sheet.rows.length, typed ? enteredVoterIds(typed).length : 0),
    tellerId: sheet.state === "DRAFT" && sheet.enteredBy !== officerId ? sheet.enteredBy : null,
    needsSecond: sheet.rows.length > 0 || sheet.corrections.length > 0,
  };
}

interface UrnVote {
  rules: Rules;
  choices: readonly string[];
  scale: WeightScale;
}

/** For an urn (totals only): their sum, and the range that the voters' weight allows. Null for points or bad input. */
export function urnSums(
  values: SheetValues,
  sheet: TellerSheet,
  { rules: { system, method }, choices, scale }: UrnVote,
) {
  const urn = system === "score" ? undefined : typedUrn(values, choices.length, scale);
  if (!urn) {
    return null;
  }
  const weights = weightsWith(values.voters, sheet);
  const least = values.voters.reduce((sum, id) => sum + (weights.get(id) ?? 0n), 0n);
  const blank = BigInt(urn.blank);
  const ticks = system === "approval" || system === "budget" ? Number(method?.mostApprovals) || choices.length : 1;
  return {
    entered: urn.totals.reduce((sum, total) => sum + BigInt(total), blank),
    least,
    most: blank > least ? least : (least - blank) * BigInt(ticks) + blank,
  };
}

function typedUrn(values: SheetValues, options: number, scale: WeightScale) {
  try {
    return sheetRequest(values, options, scale).urn;
  } catch {
    // The invalid field is reported when the teller presses "Hand over".
    return undefined;
  }
}
