import type { Meeting } from "../../core/types";

/** The browser storage key for the unsaved form of a new meeting, a draft, or a correction. */
export function draftKey(meeting: Meeting | undefined, spaceId = ""): string {
  return meeting && meeting.state !== "DRAFT" ? `correction/${meeting.id}` : `meeting/${meeting?.id ?? spaceId}`;
}
