// A ballot with checkboxes, limited to the number of approvals that the rules allow.

import type { ComponentChildren } from "preact";
import { isElection, noneOption } from "../count/model";
import { messages } from "../i18n/messages";
import { CandidateRow } from "./candidate-row";
import { displayOrderOf } from "./candidates";
import type { BallotProps, BallotSpec } from "./kinds";
import { useOptionSearch } from "./option-search";

const text = messages<typeof import("../i18n/ballot.en.json")>("ballot");

interface Props extends BallotProps {
  /** More about an option, such as what it costs. */
  about?(option: number): ComponentChildren;
}

/** Whether an election has only one candidate. Its ballot asks for yes or no. */
export function hasSoleCandidate({ system, rules, choices }: BallotSpec): boolean {
  return isElection(system, rules) && choices.length === 2 && Boolean(rules.defaultOption);
}

export function ApprovalBallot({ system, rules, choices, profiles, withdrawn = [], value, onChange, about }: Props) {
  const { field, matches } = useOptionSearch(choices);
  const selectedOptions = (value as number[] | null) ?? [];
  const maxApprovals = Number(rules.method?.mostApprovals ?? 0) || choices.length;
  const isBlank = value !== null && selectedOptions.length === 0;
  const noneOptionNumber = isElection(system, rules) ? noneOption(rules, choices.length) : null;
  // The ticks that remain when `option` is ticked. "No" excludes candidates; with a limit of one, no old tick stays.
  const keptWith = (option: number) =>
    selectedOptions.filter((one) => maxApprovals > 1 && one !== noneOptionNumber && option !== noneOptionNumber);
  const toggle = (option: number) => {
    const next = selectedOptions.includes(option)
      ? selectedOptions.filter((one) => one !== option)
      : [...keptWith(option), option];
    // Taking the last tick back is not a blank ballot.
    onChange(next.length === 0 ? null : next.sort((a, b) => a - b));
  };
  return (
    <>
      {maxApprovals < choices.length && (
        <p class={isElection(system, rules) ? "hidden" : "quiet"} role="status">
          {text("chosen", { named: selectedOptions.length, count: maxApprovals })}
        </p>
      )}
      {field}
      <div class="options">
        {displayOrderOf(rules, choices).map((option) => {
          const name = choices[option - 1] ?? "";
          const isSelected = selectedOptions.includes(option);
          const isWithdrawn = withdrawn.includes(option);
          const input = (
            <input
              type="checkbox"
              checked={isSelected}
              disabled={isWithdrawn || (!isSelected && keptWith(option).length >= maxApprovals)}
              onChange={() => toggle(option)}
            />
          );
          return (
            matches(name) && (
              <CandidateRow
                key={option}
                name={name}
                label={
                  hasSoleCandidate({ system, rules, choices }) && option !== noneOptionNumber
                    ? text("yes", { name })
                    : name
                }
                profile={profiles?.[option - 1]}
                isWithdrawn={isWithdrawn}
                input={input}
              >
                {about?.(option)}
              </CandidateRow>
            )
          );
        })}
        {rules.method?.none && (
          <label class="choice">
            <input type="checkbox" checked={isBlank} onChange={() => onChange(isBlank ? null : [])} />
            {text(isElection(system, rules) ? "blank" : "none")}
          </label>
        )}
      </div>
    </>
  );
}
