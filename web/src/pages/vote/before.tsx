import type { Schemas } from "../../api/types";
import { Section } from "../../parts/page/page";
import { RelativeTime } from "../../parts/text/time";
import { choiceName } from "../../words/choices";
import { formatNumber } from "../../words/numbers";
import { words } from "../../words/words";
import { useVoter } from "./voter";

const text = words<typeof import("../../words/vote.en.json")>("vote");

/** Before the vote opens: what there will be to choose, and who votes for me if I do not. */
export function Before({ proposal }: { proposal: Schemas["Proposal"] }) {
  const { id, choices, rules, startsAt } = proposal;
  const voter = useVoter();
  const slug = voter.space?.slug;
  const costs = rules?.method?.costs;
  return (
    <Section title={text("before")}>
      <div class="card stack">
        {startsAt && <p>{text.with("before.opens", { when: <RelativeTime at={startsAt} /> })}</p>}
        <ul class="options">
          {choices.map((label, i) => (
            <li key={i} class="choice still">
              <span class="option-text">
                <span dir="auto">{choiceName(label)}</span>
                {costs?.[i] && <span class="cost">{formatNumber(costs[i])}</span>}
              </span>
            </li>
          ))}
        </ul>
        {voter.id !== null && slug && (
          <p class="quiet">
            {text("before.away")} <a href={`/s/${slug}/vote/give?proposal=${id}`}>{text("before.give")}</a>
          </p>
        )}
      </div>
    </Section>
  );
}
