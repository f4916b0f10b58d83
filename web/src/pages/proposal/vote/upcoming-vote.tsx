import type { Schemas } from "../../../api/types";
import { Section } from "../../../components/page/page";
import { RelativeTime } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { OptionList } from "./option-list";
import { useVoter } from "./voter-context";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

/** Shown before a vote opens: its options, and a link to delegate it. */
export function UpcomingVote({ proposal }: { proposal: Schemas["Proposal"] }) {
  const { id, startsAt } = proposal;
  const voter = useVoter();
  const slug = voter.space?.slug;
  return (
    <Section title={text("before")}>
      <div class="card stack">
        {startsAt && <p>{text.with("before.opens", { when: <RelativeTime at={startsAt} /> })}</p>}
        <OptionList proposal={proposal} />
        {voter.id !== null && slug && (
          <p class="quiet">
            {text("before.away")} <a href={`/s/${slug}/vote/give?proposal=${id}`}>{text("before.give")}</a>
          </p>
        )}
      </div>
    </Section>
  );
}
