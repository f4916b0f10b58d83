import type { Meeting } from "../../core/types";

/** Where the device keeps the unsent input for a new meeting, a draft, or a correction. */
export function draftKey(meeting: Meeting | undefined, spaceId = ""): string {
  return meeting && meeting.state !== "DRAFT" ? `correction/${meeting.id}` : `meeting/${meeting?.id ?? spaceId}`;
}
