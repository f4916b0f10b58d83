import { useEffect, useState } from "preact/hooks";
import { account } from "../api/account/session";
import { loadSummary } from "../api/summaries";
import type { Schemas } from "../api/types";
import { type VoteCardProps, VoteCardView } from "../components/list/vote-card-view";
import { useStore } from "../store";

type Summary = Schemas["VoteSummary"];

interface Props extends VoteCardProps {
  summary?: Summary | null;
}

/** A vote in a list. All cards of a list load their tallies with one request. With `summary`, it loads none. */
export function VoteCard({ summary: given, ...vote }: Props) {
  const summary = useSummary(vote, !given) ?? given ?? null;
  return <VoteCardView {...vote} summary={summary} />;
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
