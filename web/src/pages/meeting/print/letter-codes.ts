// Issues the access codes that are printed in the invitation letters of a meeting.
import { api } from "../../../api/client";
import { confirm } from "../../../components/overlay/dialog";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import type { Meeting } from "../core/types";
import { isNameless, isRehearsal, type Person } from "./recipients";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");
const MEETING = "/api/v1/spaces/{idOrSlug}/meetings/{meetingId}";

export interface Addressee {
  person: Person;
  /** Only members who cannot sign in have one. */
  code: string | undefined;
}

/** Admits invitees and issues letter codes. Null if the officer cancels one of the confirmations. */
export async function issueLetterCodes(meeting: Meeting, people: readonly Person[]): Promise<Addressee[] | null> {
  if (isRehearsal(meeting)) {
    return people.map((person) => ({ person, code: undefined }));
  }
  const earlier = people.filter(({ codeIssuedAt }) => codeIssuedAt !== null).map(({ name }) => name);
  const reprint = earlier.length > 0;
  const question = {
    title: text("reprint"),
    body: text("reprint.body", { names: formatList(earlier) }),
    action: text("reprint.do"),
    isDangerous: true,
  };
  if (reprint && !(await confirm(question))) {
    return null;
  }
  const invitees = people.filter((one) => one.invited && !isNameless(one));
  const admission = {
    title: text("print.letters"),
    body: text("admit", { names: formatList(invitees.map(({ name }) => name)) }),
    action: text("print.letters"),
  };
  if (invitees.length > 0 && !(await confirm(admission))) {
    return null;
  }
  const path = { idOrSlug: meeting.spaceId, meetingId: meeting.id };
  const members: Person[] = [];
  for (const person of people) {
    // Invitees are admitted first, so that they get the same letter as members.
    const admitted =
      invitees.includes(person) &&
      (await api.post(`${MEETING}/admissions`, { path, body: { invitationId: person.id } }));
    members.push(admitted ? { ...person, id: admitted.data.userId, invited: false } : person);
  }
  const { data } = await api.post(`${MEETING}/letter-codes`, {
    path,
    body: { memberIds: members.map(({ id }) => id), reprint },
  });
  const codes = new Map(data.items.map(({ memberId, code }) => [memberId, code]));
  return members.map((person) => ({ person, code: codes.get(person.id) }));
}
