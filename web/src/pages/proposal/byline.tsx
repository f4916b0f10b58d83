import { useEffect, useState } from "preact/hooks";
import { usePerson } from "../../api/lookups";
import { prefetch } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { Person } from "../../components/picture/avatar";
import { Icon } from "../../components/picture/icon";
import { Badge, StateBadge } from "../../components/text/badge";
import { RelativeTime } from "../../components/text/time";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

/** The line below a proposal's title: state, time left, author and labels. */
export function ProposalByline({ proposal }: { proposal: Schemas["Proposal"] }) {
  const { labels, authorId } = proposal;
  const author = usePerson(authorId);
  return (
    <div class="proposal-facts">
      <ProposalState proposal={proposal} />
      <Deadline proposal={proposal} />
      <span class="written-by">
        {text.with("by", {
          name: <Person id={authorId} name={author?.displayName ?? null} picture={author?.avatar} />,
        })}
      </span>
      {labels.map((label) => (
        <Badge key={label}>{label}</Badge>
      ))}
    </div>
  );
}

/** A vote without a ballot is no rejection, and only its result tells. The page's result takes the same answer. */
function ProposalState({ proposal: { id, state, system } }: { proposal: Schemas["Proposal"] }) {
  const [isEmpty, setEmpty] = useState<boolean>();
  useEffect(() => {
    if (state === "DEFEATED") {
      void prefetch("/api/v1/proposals/{id}/result", { path: { id } }).then((view) =>
        setEmpty(view?.result.cast.ballots === "0"),
      );
    }
  }, [id, state]);
  return <StateBadge state={state} system={state === "DEFEATED" && isEmpty !== false ? null : system} />;
}

function Deadline({ proposal: { state, startsAt, endsAt } }: { proposal: Schemas["Proposal"] }) {
  if (state === "PENDING" && startsAt !== null) {
    return <span>{text.with("opens", { when: <RelativeTime at={startsAt} /> })}</span>;
  }
  return state === "ACTIVE" ? (
    <span class="fact">
      <Icon name="clock" />
      <span>{text.with("closes", { when: <RelativeTime at={endsAt} /> })}</span>
    </span>
  ) : null;
}
