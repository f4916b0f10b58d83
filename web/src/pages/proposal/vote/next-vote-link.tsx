// After a ballot is cast, links to the user's next pending vote, or to the space if there is none.
import { useState } from "preact/hooks";
import { cachedPendingVotes } from "../../../api/my-ballots";
import { useGet } from "../../../api/queries";
import { ButtonLink } from "../../../components/form/button";
import { messages } from "../../../i18n/messages";
import { useVoter } from "./voter-context";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");
/** The largest page of the API. */
const MAX_COUNTED = 100;

export function NextVoteLink({ after }: { after: string }) {
  const { space } = useVoter();
  const [known] = useState(cachedPendingVotes);
  // `key` is only a cache key. It prevents showing a list that was cached before this ballot.
  const loaded = useGet(known ? null : "/api/v1/users/me/pending-votes", { query: { limit: MAX_COUNTED }, key: after });
  const [data, problem] = [known ?? loaded.data, loaded.problem];
  const pending = data?.items.filter(({ proposalId }) => proposalId !== after) ?? [];
  const [next] = pending;
  return (
    <p class="row next-vote">
      {next ? (
        <ButtonLink
          kind="primary"
          label={data?.nextCursor ? text("next.many") : text("next", { count: pending.length })}
          href={`/p/${next.proposalId}#vote`}
        />
      ) : (
        (data ?? problem) !== null &&
        space?.slug && <ButtonLink label={text("next.space", { space: space.name })} href={`/s/${space.slug}`} />
      )}
    </p>
  );
}
