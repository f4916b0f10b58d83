// Loads what the minutes of some votes say, and saves them as one PDF.

import { api } from "../../api/client";
import { fetchCheckpoint, fetchLogKey } from "../../audit/log/public-log";
import { saveFile } from "../../components/file/save-file";
import { canHash } from "../../crypto/sha256";
import { localZone } from "../../i18n/dates";
import { language } from "../../i18n/language";
import { loadMessages, messages } from "../../i18n/messages";
import { type DecidedVote, type Meeting, minutesDocument } from "./minutes-document";
import { loadNames, loadParticipants } from "./participants";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

export async function saveMinutes(
  spaceId: string,
  ids: readonly string[],
  { withNames = true, ...meeting }: Meeting & { withNames?: boolean } = {},
): Promise<void> {
  await loadMessages(["minutes", "proposal", "result", "rules"], language());
  const { space, settings } = (await api.get("/api/v1/spaces/{idOrSlug}/overview", { path: { idOrSlug: spaceId } }))
    .data;
  const names = new Map<string, string>();
  const votes: DecidedVote[] = [];
  for (const id of ids) {
    const [proposal, result] = await Promise.all([
      api.get("/api/v1/proposals/{id}", { path: { id } }),
      api.get("/api/v1/proposals/{id}/result", { path: { id } }),
    ]);
    votes.push({
      proposal: proposal.data,
      result: result.data,
      trustees: proposal.data.rules?.secret ? await trusteesOf(id, names) : [],
      participants: withNames ? await loadParticipants(id, Number(result.data.result.eligible.voters), names) : [],
    });
  }
  votes.sort((one, other) => one.proposal.number - other.proposal.number);
  const checkpoint = await fetchCheckpoint();
  const { textBlocks } = await import("./text-blocks");
  const pdf = await api.pdf(
    minutesDocument(votes, {
      ...meeting,
      spaceName: space.name,
      zone: settings.settings.voting?.timeZone ?? localZone(),
      origin: location.origin,
      checkpoint,
      logKey: canHash() ? await fetchLogKey(checkpoint) : null,
      now: new Date(),
      textBlocks,
    }),
  );
  const numbers = new Set([votes[0]?.proposal.number, votes.at(-1)?.proposal.number]);
  saveFile(new File([pdf], `${[text("file"), space.slug, ...numbers].join("-")}.pdf`, { type: pdf.type }));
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
