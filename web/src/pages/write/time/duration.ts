// The duration of a draft's vote: its default, the options offered, the resulting end, and its local storage.
import type { Schemas } from "../../../api/types";
import { readDraft, removeDraft, writeDraft } from "../../../components/form/drafts";

export const DAY_SECONDS = 86_400;
const HOUR_MS = 3_600_000;
/** For spaces that set no duration. */
const DEFAULT_DURATION_SECONDS = 7 * DAY_SECONDS;

type Settings = Schemas["SpaceSettings"];
type Window = Pick<Schemas["Proposal"], "id" | "startsAt" | "endsAt">;

export function defaultDuration(settings: Settings): number {
  return settings.voting?.durationSeconds ?? DEFAULT_DURATION_SECONDS;
}

/** The space's default and some common durations, in seconds. */
export function durationOptions(settings: Settings): number[] {
  return [...new Set([defaultDuration(settings), 3 * DAY_SECONDS, 7 * DAY_SECONDS, 14 * DAY_SECONDS])].sort(
    (a, b) => a - b,
  );
}

/** The end of a vote that begins at `start`. From one day up, it is rounded up to a memorable full hour. */
export function endAfter(seconds: number, start: Date): Date {
  const end = start.getTime() + seconds * 1000;
  return new Date(seconds < DAY_SECONDS ? end : Math.ceil(end / HOUR_MS) * HOUR_MS);
}

const draftKey = (id: string) => `write/${id}/length`;

/**
 * The duration in seconds that the author chose; null for a fixed end, or if the end was changed elsewhere. The browser
 * stores it: the server keeps only an end time, so the vote would get shorter while the author writes.
 */
export function readDuration({ id, endsAt }: Pick<Window, "id" | "endsAt">): number | null {
  const saved = readDraft<{ seconds: number; endsAt: string }>(draftKey(id));
  return saved && Date.parse(saved.endsAt) === Date.parse(endsAt) ? saved.seconds : null;
}

export function saveDuration(id: string, seconds: number | null, endsAt?: string): void {
  if (seconds === null) {
    removeDraft(draftKey(id));
  } else {
    writeDraft(draftKey(id), { seconds, endsAt });
  }
}
