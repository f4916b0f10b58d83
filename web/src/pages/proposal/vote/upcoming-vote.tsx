import { messages } from "../../../i18n/messages";
import type { VoteProps } from "../kind/vote-kind";
import { OptionList } from "./option-list";
import { useVoter } from "./voter-context";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

/** Shown before a vote opens: its options, and a link to delegate it. */
export function UpcomingVote({ proposal, kind }: VoteProps) {
  const { id, state } = proposal;
  const voter = useVoter();
  const slug = voter.space?.slug;
  return (
    <div class="stack">
      {kind.openingNotice}
      <OptionList proposal={proposal} />
      {state === "PENDING" && voter.id !== null && slug && kind.offersProxy && (
        <p>
          <a href={`/s/${slug}/vote/give?proposal=${id}`}>{text("before.give")}</a>
        </p>
      )}
    </div>
  );
}
