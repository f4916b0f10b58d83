import type { Schemas } from "../../../api/types";
import { lazy } from "../../../components/loading/lazy";
import { messages } from "../../../i18n/messages";
import { OptionList } from "./option-list";
import { useVoter } from "./voter-context";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

const ChainWait = lazy(() => import("../token/chain-wait"), ["token-vote"], null, "at-once");

/** Shown before a vote opens: its options, and a link to delegate it. */
export function UpcomingVote({ proposal }: { proposal: Schemas["Proposal"] }) {
  const { id, state } = proposal;
  const voter = useVoter();
  const slug = voter.space?.slug;
  return (
    <div class="stack">
      {proposal.rules?.token && (state === "PENDING" || state === "ACTIVE") && <ChainWait proposal={proposal} />}
      <OptionList proposal={proposal} />
      {state === "PENDING" &&
        voter.id !== null &&
        slug &&
        !proposal.rules?.token &&
        proposal.rules?.delegation?.depth !== "0" && (
          <p>
            <a href={`/s/${slug}/vote/give?proposal=${id}`}>{text("before.give")}</a>
          </p>
        )}
    </div>
  );
}
