import { useEffect, useState } from "preact/hooks";
import { account } from "../api/account/session";
import { batched } from "../api/batch";
import { api } from "../api/client";
import { usePerson } from "../api/names";
import type { Schemas } from "../api/types";
import { type VoteCardProps, VoteCardView } from "../parts/list/vote-card";
import { useStore } from "../store";

type Summary = Schemas["VoteSummary"];

const askForSummary = batched(
  (id) => api.get("/api/v1/vote-summaries", { query: { id } }),
  ({ proposalId }) => proposalId,
);

/**
 * A vote in a list, with its author and its standing. The cards of a list share one request for the standings and one for
 * the names. Pass `authorId` if the list has it: the name then comes sooner, and also while signatures are collected.
 */
export function VoteCard({ authorId, ...vote }: VoteCardProps & { authorId?: string }) {
  const summary = useSummary(vote);
  const author = usePerson(vote.state === "DRAFT" ? null : (authorId ?? summary?.authorId ?? null));
  return <VoteCardView {...vote} author={author?.displayName} summary={summary} />;
}

function useSummary({ id, state }: VoteCardProps): Summary | null {
  const reader = useStore(account)?.id;
  const [summary, setSummary] = useState<Summary | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another reader gets another answer
  useEffect(() => {
    let isShown = true;
    if (state !== "DRAFT" && state !== "SIGNING") {
      void askForSummary(id).then((found) => isShown && setSummary(found));
    }
    return () => {
      isShown = false;
    };
  }, [id, state, reader]);
  return summary;
}
