// Read-only lists of a vote's options and candidates, for pages that show no ballot form.

import type { Schemas } from "../../../api/types";
import { CandidateRow } from "../../../ballots/candidate-row";
import { displayOrderOf } from "../../../ballots/candidates";
import { Disclosure } from "../../../components/page/disclosure";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { ballotSpecOf, isSealed, type Motion } from "./ballot-spec";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

interface Props {
  proposal: Schemas["Proposal"];
}

export function OptionList({ proposal, label }: { proposal: Motion; label?: string }) {
  const { system, choices, rules, profiles, withdrawn = [] } = ballotSpecOf(proposal);
  return system === "basic" || system === "optimistic" ? null : (
    <>
      {label && (
        <p>
          <strong>{label}</strong>
        </p>
      )}
      <ul class="options">
        {displayOrderOf(rules, choices).map((option) => {
          const cost = rules.method?.costs?.[option - 1];
          return (
            <li key={option}>
              <CandidateRow
                name={choices[option - 1] ?? ""}
                isWithdrawn={withdrawn.includes(option)}
                profile={profiles?.[option - 1]}
              >
                {cost && <span class="cost">{formatNumber(cost)}</span>}
              </CandidateRow>
            </li>
          );
        })}
      </ul>
    </>
  );
}

/** Lists the options if the tally is hidden. Otherwise the tally lists them, so this adds only the profiles. */
export function SealedOptions({ proposal }: Props) {
  return isSealed(proposal) || proposal.rules?.secret ? (
    <OptionList proposal={proposal} label={text("options")} />
  ) : (
    <CandidateProfiles proposal={proposal} />
  );
}

export function CandidateProfiles({ proposal }: Props) {
  return proposal.withdrawn || ballotSpecOf(proposal).profiles?.some(({ photo, statement }) => photo || statement) ? (
    <Disclosure title={text("candidates")}>{() => <OptionList proposal={proposal} />}</Disclosure>
  ) : null;
}
