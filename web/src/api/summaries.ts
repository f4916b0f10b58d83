// Loads vote summaries for a list: from the page's response, or else with one request for all cards.
import { batched } from "./batch";
import { api, offlineCachedAt } from "./client";
import { cacheVotedFlags, hasVoted } from "./my-ballots";
import type { Schemas } from "./types";

type Summary = Schemas["VoteSummary"];

/**
 * Summaries that came with the page. They are the same for all members, so they lack the user's `voted` flag. Each is
 * used once, so a card shown later loads a fresh one.
 */
let shared = Promise.resolve(new Map<string, Summary>());

export function provideSummaries(summaries: Promise<readonly Summary[] | undefined>): void {
  shared = summaries.then((all) => new Map(all?.map((one) => [one.proposalId, one])));
}

const loadOwn = batched(
  async (id) => {
    const answer = await api.get("/api/v1/vote-summaries", { query: { id } });
    if (offlineCachedAt.value === null) {
      cacheVotedFlags(answer.data.items);
    }
    return answer;
  },
  ({ proposalId }) => proposalId,
);

export async function loadSummary(id: string): Promise<Summary | null> {
  const unused = await shared;
  const summary = unused.get(id);
  unused.delete(id);
  const voted = hasVoted(id);
  return summary && voted !== undefined ? { ...summary, voted } : loadOwn(id);
}
