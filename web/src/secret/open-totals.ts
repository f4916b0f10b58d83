// A trustee's part of opening a result. It never decrypts what it is merely handed.
import { api } from "../api/client";
import { Archive } from "../audit/verify/archive";
import type { ShownVote } from "../audit/verify/records";
import { verifyVote } from "../audit/verify/verify-vote";
import { ofBase, write } from "./curve";
import { makeDecryption } from "./decryption";
import { keep, kept } from "./device-store";

/**
 * Checks the log, the electorate, every ballot and its weight, the totals and the trustee's own key. Sends the partial
 * decryption only if all hold, and only for one set of totals of each vote. Returns whether it did.
 */
export async function openTotals(
  vote: Omit<ShownVote, "outcome" | "result">,
  share: bigint,
  onProgress: (part: number) => void,
): Promise<boolean> {
  const path = { id: vote.id };
  const zip = await api.file("/api/v1/proposals/{id}/ballots/export/encrypted-archive", { path });
  const result = JSON.parse(await (await Archive.open(zip)).text("result.json"));
  const { findings, read } = await verifyVote(zip, { ...vote, outcome: "TALLYING", result }, onProgress);
  const data = read?.isLogged && findings.wrong.size === 0 ? read.secret : null;
  const isOwn = data?.groups.some(({ keys }) => keys.some((key) => write(key) === write(ofBase(share))));
  if (!data || !isOwn || kept(`opened/${vote.id}`).some((hash) => hash !== data.tallyHash)) {
    return false;
  }
  keep(`opened/${vote.id}`, data.tallyHash);
  const decryption = await makeDecryption(data.election, data.tally, share);
  await api.put("/api/v1/proposals/{id}/secret/decryption", { path, body: { decryption } });
  return true;
}
