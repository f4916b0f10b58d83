// Decides who needs a meeting's notice as a printed letter.
import type { Schemas } from "../../../api/types";

export type Person = Schemas["RegisterEntry"];
type Steps = Schemas["Meeting"]["steps"];
type Reason = Exclude<Schemas["NoticeState"], "SENT">;

/** The most letters per print run. A browser lays out this many in a few seconds. */
export const MAX_LETTERS = 200;

/** Why the notice has not reached people by mail, by their ids. */
export function unreachedReasonsOf(
  people: readonly Person[],
  delivery: Schemas["NoticeDelivery"] | null,
): Map<string, Reason> {
  const reasons = new Map(delivery?.unreached.map(({ id, state }) => [id, state as Reason]));
  for (const { id } of people.filter((one) => !one.byMail && !reasons.has(one.id))) {
    reasons.set(id, "NO_ADDRESS");
  }
  return reasons;
}

/** Whether the notice was corrected after this person's letter was printed. */
export function isOutdated({ codeIssuedAt }: Person, steps: Steps): boolean {
  return (
    codeIssuedAt !== null &&
    steps.some(({ kind, at }) => kind === "CORRECTED" && Date.parse(at) > Date.parse(codeIssuedAt))
  );
}

/** Whether to preselect a person. A reprint invalidates the first code, so it is only for a corrected notice. */
export function needsLetter(person: Person, reason: Reason | undefined, withWaiting: boolean, steps: Steps): boolean {
  return (
    (person.codeIssuedAt === null || isOutdated(person, steps)) &&
    reason !== undefined &&
    (withWaiting || reason !== "WAITING")
  );
}

/** A rehearsal changes nothing outside itself, so its letters have no codes. */
export const isRehearsal = ({ origin }: Schemas["Meeting"]): boolean => origin?.kind === "REHEARSAL";

/** Whether an invitee has no name, and is listed by the first part of their mail address. */
export const isNameless = ({ invited, name }: Person): boolean => invited && name.endsWith("@…");
