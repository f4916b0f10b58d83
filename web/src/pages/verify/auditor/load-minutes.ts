// Builds the same minutes that members get, with data from an auditor's link and the verified archive.
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { fetchCheckpoint, fetchLogKey } from "../../../audit/log/public-log";
import { Archive } from "../../../audit/verify/files/archive";
import { localZone } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { Meeting } from "../../meeting/core/types";
import type { DecidedVote, MinutesContext } from "../../minutes/minutes-document";
import type { Participant } from "../../minutes/participants";
import { type Audit, type AuditSubject, loadVoterNames } from "./audit-api";

const text = messages<typeof import("../../../i18n/minutes.en.json")>("minutes");

/** As in the members' minutes, larger votes are not listed by name. */
const MAX_VOTERS = 5000;

const importMinutesBuilder = () => import("../../meeting/minutes/save-meeting-minutes");

export async function loadMinutes(
  audit: Audit,
  { id, isMeeting }: AuditSubject,
  zip: File,
): Promise<Schemas["PdfDocument"][]> {
  const archive = await Archive.open(zip);
  if (isMeeting) {
    return loadMeetingMinutes(audit, id, archive);
  }
  const vote = await loadVote(audit, id);
  const participants =
    Number(vote.result.result.eligible.voters) > MAX_VOTERS ? null : await participantsIn(audit, id, archive);
  return [(await importMinutesBuilder()).minutesDocument([{ ...vote, participants }], await loadContext(audit))];
}

async function loadMeetingMinutes(audit: Audit, id: string, archive: Archive): Promise<Schemas["PdfDocument"][]> {
  const request = { path: { id }, auditorLink: audit.auditorLink };
  const { meeting, record, letterCodes, names, firstMeetingAt } = (
    await api.get("/api/v1/auditor-link/meetings/{id}/minutes", request)
  ).data;
  const { verifyMeeting } = await import("../../../audit/meeting/verify-meeting");
  const { shownLines } = await import("../../../audit/meeting/journal");
  const { read } = await verifyMeeting(archive, () => {}, true);
  const votes = new Map<string, DecidedVote>();
  for (const { proposalId } of record.votes.filter(({ resultHash }) => resultHash)) {
    const statement = read?.votes.find(({ shown }) => shown.id === proposalId)?.statement ?? null;
    votes.set(proposalId, { ...(await loadVote(audit, proposalId)), statement });
  }
  const known = byId(names);
  return (await importMinutesBuilder()).meetingDocuments({
    meeting: meeting as unknown as Meeting,
    record,
    journal: shownLines(await jsonLines(archive, "journal.jsonl")),
    delivery: (await api.get("/api/v1/auditor-link/meetings/{id}/notice-delivery", request)).data,
    codes: letterCodes as unknown as Schemas["LetterCodeCounts"],
    firstMeetingAt,
    votes,
    nameOf: (person) => known.get(person) ?? text("closed-account"),
    withWeights: ![...votes.values()].some(
      ({ proposal }) => proposal.rules?.secret && !proposal.rules.oneMemberOneVote,
    ),
    context: await loadContext(audit),
  });
}

async function loadVote({ auditorLink }: Audit, id: string): Promise<DecidedVote> {
  const { data } = await api.get("/api/v1/auditor-link/votes/{id}/minutes", { path: { id }, auditorLink });
  const names = byId(data.names);
  return {
    proposal: data.proposal as unknown as Schemas["Proposal"],
    result: data.result,
    block: data.block,
    names,
    trustees: data.trustees.map(({ userId, hasOpened }) => ({
      name: names.get(userId) ?? text("closed-account"),
      hasOpened,
    })),
  };
}

async function participantsIn(audit: Audit, id: string, archive: Archive): Promise<Participant[]> {
  const names = byId([...(await loadVoterNames(audit, id))].map(([id, { name }]) => ({ id, name })));
  const electorate = await jsonLines<{ voterId: string; address?: string }>(archive, "electorate.jsonl");
  for (const { voterId, address } of electorate) {
    if (address) {
      names.set(voterId, address);
    }
  }
  const ballots = await jsonLines<{ voterId: string; weight: string }>(archive, "ballots.jsonl");
  const voted = new Set(ballots.map(({ voterId }) => voterId));
  const flows = (await jsonLines<Schemas["Flow"]>(archive, "flows.jsonl")).map((flow) => ({
    ...flow,
    overriddenBy: flow.path.find(({ delegateId }) => voted.has(delegateId))?.delegateId ?? null,
  }));
  return (await importMinutesBuilder()).participantsOf(ballots, flows, names);
}

async function loadContext({ space }: Audit): Promise<MinutesContext> {
  const checkpoint = await fetchCheckpoint();
  const { textBlocks, diffTexts } = await import("../../minutes/text-blocks");
  return {
    spaceName: space.name,
    zone: space.timeZone ?? localZone(),
    origin: location.origin,
    checkpoint,
    logKey: await fetchLogKey(checkpoint),
    now: new Date(),
    textBlocks,
    diffTexts,
    trust: (await import("../../minutes/trust")).trustSection,
  };
}

const byId = (names: readonly Schemas["AuditedName"][]) => new Map(names.map(({ id, name }) => [id, name]));

const jsonLines = async <T>(archive: Archive, name: string): Promise<T[]> =>
  (await archive.allLines(name)).map((line) => JSON.parse(line));
