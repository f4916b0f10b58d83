import { useGet } from "../../api/use";
import { words } from "../../words/words";
import { useVoter } from "./voter";

const text = words<typeof import("../../words/vote.en.json")>("vote");
/** The largest page of the API. */
const MAX_COUNTED = 100;

/** Leads from a ballot that was just cast to the vote that closes next, or to the space if no other vote waits. */
export function NextVote({ after }: { after: string }) {
  const { space } = useVoter();
  // The key is not sent. It keeps the cached answer from before this ballot from being shown.
  const { data, problem } = useGet("/api/v1/users/me/pending-votes", { query: { limit: MAX_COUNTED }, key: after });
  const waiting = data?.items.filter(({ proposalId }) => proposalId !== after) ?? [];
  const [next] = waiting;
  return (
    <p class="row next-vote">
      {next ? (
        <a class="button primary" href={`/p/${next.proposalId}#vote`}>
          {data?.nextCursor ? text("next.many") : text("next", { count: waiting.length })}
        </a>
      ) : (
        (data ?? problem) !== null &&
        space?.slug && (
          <a class="button" href={`/s/${space.slug}`}>
            {text("next.space", { space: space.name })}
          </a>
        )
      )}
    </p>
  );
}
