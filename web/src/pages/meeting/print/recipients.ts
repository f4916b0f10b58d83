// Decides who needs a letter.
import type { Schemas } from "../../../api/types";

export type Person = Schemas["RegisterEntry"];
type Reason = Exclude<Schemas["NoticeState"], "SENT">;

/** A browser lays out so many letters in a few seconds. */
export const MAX_LETTERS = 200;

/** Why the notice has not reached people by mail, by their ids. */
export function reasonsOf(people: readonly Person[], delivery: Schemas["NoticeDelivery"] | null): Map<string, Reason> {
  const reasons = new Map(delivery?.unreached.map(({ id, state }) => [id, state as Reason]));
  for (const { id } of people.filter((one) => !one.byMail && !reasons.has(one.id))) {
    reasons.set(id, "NO_ADDRESS");
  }
  return reasons;
}

/** A second letter would end the code of the first, so it is never chosen unasked. */
export function needsLetter({ codeIssuedAt }: Person, reason: Reason | undefined, withWaiting: boolean): boolean {
  return codeIssuedAt === null && reason !== undefined && (withWaiting || reason !== "WAITING");
}

/** A rehearsal changes nothing outside itself, so its letters have no codes. */
export const isRehearsal = ({ origin }: Schemas["Meeting"]): boolean => origin?.kind === "REHEARSAL";

/** An invitation without a name is listed by the first part of its address. */
export const isNameless = ({ invited, name }: Person): boolean => invited && name.endsWith("@…");
