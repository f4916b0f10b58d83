// Lets officers treat a person who is only invited like any member.
import { api } from "../../../api/client";
import type { Meeting } from "../core/types";
import type { RegisterEntry } from "../register/use-register";

/** The register knows only the beginning of this invitee's address. */
export const lacksName = ({ invited, name }: RegisterEntry) => invited && name.endsWith("@…");

/** The id of the person as a member. An invitee becomes one first; asking again gives the same id. */
export async function memberIdOf(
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
