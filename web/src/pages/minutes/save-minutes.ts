// Loads the data for the minutes of several votes, and saves the minutes as one file.

import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { fetchCheckpoint, fetchLogKey } from "../../audit/log/public-log";
import { saveFile } from "../../components/file/save-file";
import { canHash } from "../../crypto/sha256";
import { localZone } from "../../i18n/dates";
import { language } from "../../i18n/language";
import { loadMessages, messages } from "../../i18n/messages";
import { namedPeopleIds } from "./meeting-facts";
import { type DecidedVote, type MinutesContext, type MinutesDetails, minutesDocument } from "./minutes-document";
import { loadNames, loadParticipants } from "./participants";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

export const MINUTES_AREAS = ["minutes", "proposal", "result", "rules", "verdict"];

export async function saveMinutes(
  spaceId: string,
  ids: readonly string[],
  { withNames = true, ...meeting }: MinutesDetails & { withNames?: boolean } = {},
  format: Schemas["DocumentFormat"] = "PDF",
): Promise<void> {
  await loadMessages(MINUTES_AREAS, language());
  const names = new Map<string, string>();
  const votes: DecidedVote[] = [];
  for (const id of ids) {
    votes.push(await loadVote(id, names, withNames));
  }
  votes.sort((one, other) => one.proposal.number - other.proposal.number);
  const { space, settings } = (await api.get("/api/v1/spaces/{idOrSlug}/overview", { path: { idOrSlug: spaceId } }))
    .data;
  const context = await loadMinutesContext(space.name, settings.settings.voting?.timeZone);
  const numbers = new Set([votes[0]?.proposal.number, votes.at(-1)?.proposal.number]);
  await saveDocument(minutesDocument(votes, { ...meeting, ...context }), format, [space.slug, ...numbers]);
}

export async function saveDocument(
  document: Schemas["PdfDocument"],
  format: Schemas["DocumentFormat"],
  nameParts: readonly unknown[],
): Promise<void> {
  const file = await api.pdf({ ...document, format });
  const name = [text("file"), ...nameParts].filter(Boolean).join("-");
  saveFile(new File([file], `${name}.${format.toLowerCase()}`, { type: file.type }));
}

export async function loadResult(id: string): Promise<Pick<DecidedVote, "proposal" | "result">> {
  const [{ data: proposal }, { data: result }] = await Promise.all([
    api.get("/api/v1/proposals/{id}", { path: { id } }),
    api.get("/api/v1/proposals/{id}/result", { path: { id } }),
  ]);
  return { proposal, result };
}

async function loadVote(id: string, names: Map<string, string>, withParticipants: boolean): Promise<DecidedVote> {
  const { proposal, result } = await loadResult(id);
  await loadNames(namedPeopleIds(proposal, result), names);
  return {
    proposal,
    result,
    names,
    block: proposal.rules?.token && (await api.get("/api/v1/proposals/{id}/electorate", { path: { id } })).data.block,
    trustees: proposal.rules?.secret ? await trusteesOf(id, names) : [],
    participants: withParticipants ? await loadParticipants(id, Number(result.result.eligible.voters), names) : [],
  };
}

/** Call this after loading the votes, so that the log checkpoint covers them. */
export async function loadMinutesContext(spaceName: string, zone: string | null | undefined): Promise<MinutesContext> {
  const checkpoint = await fetchCheckpoint();
  const [{ textBlocks, diffTexts }, { trustSection: trust }] = await Promise.all([
    import("./text-blocks"),
    import("./trust"),
  ]);
  return {
    spaceName,
    zone: zone ?? localZone(),
    origin: location.origin,
    checkpoint,
    logKey: canHash() ? await fetchLogKey(checkpoint) : null,
    now: new Date(),
    textBlocks,
    diffTexts,
    trust,
  };
}

async function trusteesOf(id: string, names: Map<string, string>): Promise<NonNullable<DecidedVote["trustees"]>> {
  const { data } = await api.get("/api/v1/proposals/{id}/secret", { path: { id } });
  await loadNames(
    data.trustees.map(({ userId }) => userId),
    names,
  );
  return data.trustees.map(({ userId, hasOpened }) => ({
    name: names.get(userId) ?? text("closed-account"),
    hasOpened,
  }));
}
