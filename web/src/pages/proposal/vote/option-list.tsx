import type { Schemas } from "../../../api/types";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { isSealed } from "./ballot-spec";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

/** The options of a vote, where neither a ballot nor a count shows them. */
export function OptionList({ proposal: { choices, rules } }: { proposal: Schemas["Proposal"] }) {
  const costs = rules?.method?.costs;
  return (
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
  );
}

/** While the count is hidden, only the ballot form would name the options. */
export function SealedOptions({ proposal }: { proposal: Schemas["Proposal"] }) {
  return (isSealed(proposal) || proposal.rules?.secret) && !["basic", "optimistic"].includes(proposal.system) ? (
    <div class="stack">
      <h3>{text("before")}</h3>
      <OptionList proposal={proposal} />
    </div>
  ) : null;
}
