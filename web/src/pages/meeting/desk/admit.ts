// Helpers for the check-in desk, where an invitee who has not joined the space can be admitted on the spot.
import { api } from "../../../api/client";
import type { Meeting } from "../core/types";
import type { RegisterEntry } from "../register/use-register";

/** Whether an invitee has no name, so that the register shows only the start of their mail address. */
export const lacksName = ({ invited, name }: RegisterEntry) => invited && name.endsWith("@…");

/** Returns the person's member id. Admits an invitee to the space first; that request is idempotent. */
export async function admitIfInvitee(
  meeting: Meeting,
  { id, invited }: Pick<RegisterEntry, "id" | "invited">,
  name?: string,
): Promise<string> {
  if (!invited) {
    return id;
  }
  const { data } = await api.post("/api/v1/spaces/{idOrSlug}/meetings/{meetingId}/admissions", {
    path: { idOrSlug: meeting.spaceId, meetingId: meeting.id },
    body: { invitationId: id, ...(name && { name }) },
  });
  return data.userId;
}
