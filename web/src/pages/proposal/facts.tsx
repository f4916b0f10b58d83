import { usePerson } from "../../api/names";
import type { Schemas } from "../../api/types";
import { Icon } from "../../parts/picture/icon";
import { Person } from "../../parts/picture/person";
import { Badge, StateBadge } from "../../parts/text/badge";
import { RelativeTime } from "../../parts/text/time";
import { words } from "../../words/words";

const text = words<typeof import("../../words/proposal.en.json")>("proposal");

/** The line below the title: how it stands, how much time is left, who wrote it. */
export function Facts({ proposal }: { proposal: Schemas["Proposal"] }) {
  const { state, labels, authorId } = proposal;
  const author = usePerson(authorId);
  return (
    <div class="proposal-facts">
      <StateBadge state={state} />
      <When proposal={proposal} />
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

function When({ proposal: { state, startsAt, endsAt } }: { proposal: Schemas["Proposal"] }) {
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
