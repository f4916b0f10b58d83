// Derives from a meeting's details and votes which fields it needs and which changes it still allows.

import type { Item, Meeting } from "../core/types";

/** The default duration of a meeting, in milliseconds. */
export const DEFAULT_DURATION_MS = 3 * 3_600_000;
export const NOTICE_DAYS = 21;

type Details = Meeting["details"];
type Vote = Item["votes"][number];

export type Form = Details["form"];

/** A chair or secretary who is not chosen yet has an empty id. */
export type Officers = Meeting["officers"];

export const hasPlace = (form: Form) => form === "HALL" || form === "HYBRID";
export const isOnline = (form: Form) => form === "ONLINE" || form === "HYBRID";
export const isRehearsal = ({ origin }: Meeting) => origin?.kind === "REHEARSAL";

export const hasTwoOfficers = ({ chairId, secretaryId, tellerIds }: Officers) =>
  new Set([chairId, secretaryId, ...tellerIds].filter(Boolean)).size > 1;

/** The whole days that a notice sent now leaves until the meeting, or until the end of a postal vote. */
export function daysOfNotice({ form, startsAt, endsAt }: Details, now = Date.now()): number {
  return Math.max(0, Math.floor((Date.parse(form === "POSTAL" ? endsAt : startsAt) - now) / 86_400_000));
}

/** Whether a postal vote has a limit for proxies, but opens before anyone can give one. */
export function promisesLateProxies({ form, proxyLimit, startsAt }: Details, now = Date.now()): boolean {
  return form === "POSTAL" && !!proxyLimit && Date.parse(startsAt) <= now;
}

const isVoidVote = ({ noBallots, outcome }: Vote) => noBallots || outcome === "CANCELED";

export const votesOf = (item: Item): Vote[] => [...item.amendments.flatMap(({ votes }) => votes), ...item.votes];

/** Whether a meeting can be corrected or called off: a postal vote until its end, others until a vote counts. */
export function isChangeable({ state, details, items }: Meeting, now: number): boolean {
  const isUntouched =
    details.form === "POSTAL" ? Date.parse(details.endsAt) > now : items.flatMap(votesOf).every(isVoidVote);
  return state === "NOTICED" && isUntouched;
}

/** The undecided motions that a second meeting can take up. Empty before the start, or while a result is pending. */
export function undecidedMotions(meeting: Meeting, now: number): Item[] {
  const { state, details, items } = meeting;
  const votes = items.flatMap(votesOf);
  const hasBegun =
    state === "ENDED" ||
    state === "FINISHED" ||
    votes.some((vote) => !isVoidVote(vote)) ||
    Date.parse(details.startsAt) <= now;
  const isUndecided = ({ voting, votes }: Item) =>
    voting !== null && (votes.findLast((vote) => !isVoidVote(vote))?.outcome ?? "NO_QUORUM") === "NO_QUORUM";
  const isPossible =
    state !== "DRAFT" && !isRehearsal(meeting) && hasBegun && votes.every(({ outcome }) => outcome !== null);
  return isPossible ? items.filter(isUndecided) : [];
}
