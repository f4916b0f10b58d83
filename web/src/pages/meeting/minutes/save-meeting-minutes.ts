// Loads a meeting's records and downloads its minutes, split into several files if they are too long.
import { linkAccess } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import type { Statement } from "../../../audit/statement/statement";
import { canHash } from "../../../crypto/sha256";
import { language } from "../../../i18n/language";
import { loadMessages, messages } from "../../../i18n/messages";
import type { DecidedVote } from "../../minutes/minutes-document";
import { loadMinutesContext, loadResult, MINUTES_AREAS, saveDocument } from "../../minutes/save-minutes";
import type { Meeting } from "../core/types";
import { meetingDocuments } from "./document/meeting-document";

// The auditor's page imports these through this file, so that the bundler keeps them in one chunk.
export { minutesDocument } from "../../minutes/minutes-document";
export { participantsOf } from "../../minutes/participants";
export { meetingDocuments };

const shared = messages<typeof import("../../../i18n/minutes.en.json")>("minutes");

/** Apart from the archive, it requests only data that a voting link from a mail or letter may read too. */
export async function saveMeetingMinutes(
  { meeting, slug }: { meeting: Meeting; slug: string | undefined },
  format: Schemas["DocumentFormat"],
  withWeights: boolean,
): Promise<void> {
  const path = { id: meeting.id };
  const isRehearsal = meeting.origin?.kind === "REHEARSAL";
  const [facts, journal, delivery] = await Promise.all([
    api.get("/api/v1/meetings/{id}/floor/minutes", { path }).then(({ data }) => data),
    api.get("/api/v1/meetings/{id}/floor/journal", { path }).then(({ data }) => data.lines),
    isRehearsal ? null : api.get("/api/v1/meetings/{id}/notice-delivery", { path }).then(({ data }) => data),
    loadMessages(MINUTES_AREAS, language()),
  ]);
  const { record, firstMeetingAt, space } = facts;
  const names = new Map(facts.names.map(({ id, name }) => [id, name]));
  const nameOf = (id: string) => names.get(id) ?? shared("closed-account");
  // Links get forwarded, so they give no access to the archive, which contains the non-secret ballots.
  const lacksArchive = isRehearsal || linkAccess.value !== null;
  const statements = record.minutes && !lacksArchive && canHash() ? await loadStatements(meeting.id) : null;
  const votes = new Map<string, DecidedVote>();
  for (const { proposalId } of record.votes.filter(({ resultHash }) => resultHash)) {
    votes.set(proposalId, {
      ...(await loadResult(proposalId)),
      names,
      trustees: (facts.trustees[proposalId] ?? []).map(({ userId, hasOpened }) => ({
        name: nameOf(userId),
        hasOpened,
      })),
      statement: statements ? (statements.get(proposalId) ?? null) : undefined,
    });
  }
  const parts = meetingDocuments({
    ...{ meeting, record, journal, delivery, firstMeetingAt, votes, nameOf, withWeights, lacksArchive },
    codes: facts.letterCodes as unknown as Schemas["LetterCodeCounts"],
    context: await loadMinutesContext(space.name, space.timeZone),
  });
  for (const [i, part] of parts.entries()) {
    await saveDocument(part, format, [slug, meeting.details.startsAt.slice(0, 10), parts.length > 1 && i + 1]);
  }
}

/** The verifier's statement of each vote; none if the archive fails its check. */
async function loadStatements(id: string): Promise<Map<string, Statement | null>> {
  const [{ Archive }, { verifyMeeting }, zip] = await Promise.all([
    import("../../../audit/verify/files/archive"),
    import("../../../audit/meeting/verify-meeting"),
    api.file("/api/v1/meetings/{id}/floor/archive", { path: { id } }),
  ]);
  const { read } = await verifyMeeting(await Archive.open(zip), () => {}, true);
  return new Map(read?.votes.map(({ shown, statement }) => [shown.id, statement]));
}
