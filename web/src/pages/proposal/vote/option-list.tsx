import type { Schemas } from "../../../api/types";
import { choiceName } from "../../../i18n/choice-name";
import { formatNumber } from "../../../i18n/numbers";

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
