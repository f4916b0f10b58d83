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

interface Props {
  proposal: Schemas["Proposal"];
  admins?: readonly string[] | undefined;
}

/**
 * The line below a proposal's title: state, time left, author and labels. The admin badge comes before the picture, so
 * that a display name cannot imitate it.
 */
export function ProposalByline({ proposal, admins }: Props) {
  const { labels, authorId } = proposal;
  const author = usePerson(authorId);
  const person = <Person id={authorId} name={author?.displayName ?? null} picture={author?.avatar} />;
  return (
    <div class="proposal-facts">
      <ProposalState proposal={proposal} />
      <Deadline proposal={proposal} />
      <span class="written-by">
        {text.with("by", {
          name: (
            <>
              {admins?.includes(authorId) && <Badge tone="info">{text("admin")}</Badge>}
              {author?.wallet ? (
                <a class="person" href={`/u/${author.handle}`}>
                  {person}
                </a>
              ) : (
                person
              )}
            </>
          ),
        })}
      </span>
      {labels.map((label) => (
        <Badge key={label}>{label}</Badge>
      ))}
    </div>
  );
}

/**
 * A defeated vote without ballots is not shown as rejected. Prefetches the result to find out; the result section
 * reuses that response.
 */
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
    const isDue = Date.parse(startsAt) <= Date.now();
    return <span>{isDue ? text("opening") : text.with("opens", { when: <RelativeTime at={startsAt} /> })}</span>;
  }
  return state === "ACTIVE" ? (
    <span class="fact">
      <Icon name="clock" />
      <span>{text.with("closes", { when: <RelativeTime at={endsAt} /> })}</span>
    </span>
  ) : null;
}
