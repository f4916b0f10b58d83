import { useEffect, useState } from "preact/hooks";
import { account } from "../api/account/session";
import { usePerson } from "../api/lookups";
import { loadSummary } from "../api/summaries";
import type { Schemas } from "../api/types";
import { type VoteCardProps, VoteCardView } from "../components/list/vote-card-view";
import { useStore } from "../store";

type Summary = Schemas["VoteSummary"];

interface Props extends VoteCardProps {
  authorId?: string;
  summary?: Summary | null;
}

/**
 * A vote in a list. It loads its author and tally; all cards of a list share one request for each. Pass `authorId` if
 * you have it: the name then comes sooner, and also while signatures are collected. With `summary`, it loads no tally.
 */
export function VoteCard({ authorId, summary: given, ...vote }: Props) {
  const summary = useSummary(vote, !given) ?? given ?? null;
  const author = usePerson(vote.state === "DRAFT" ? null : (authorId ?? summary?.authorId ?? null));
  return <VoteCardView {...vote} author={author} summary={summary} />;
}

export function useSummary({ id, state }: VoteCardProps, isNeeded: boolean): Summary | null {
  const userId = useStore(account)?.id;
  const [summary, setSummary] = useState<Summary | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the response depends on the user
  useEffect(() => {
    let isMounted = true;
    if (isNeeded && state !== "DRAFT" && state !== "SIGNING") {
      void loadSummary(id).then((found) => isMounted && setSummary(found));
    }
    return () => {
      isMounted = false;
    };
  }, [id, state, userId, isNeeded]);
  return isNeeded ? summary : null;
}
