// A ballot with checkboxes, limited to the number of approvals that the rules allow.

import type { ComponentChildren } from "preact";
import { Picture } from "../components/picture/picture";
import { messages } from "../i18n/messages";
import { orderOf } from "./candidates";
import type { BallotProps } from "./kinds";
import { useOptionSearch } from "./option-search";

const text = messages<typeof import("../i18n/ballot.en.json")>("ballot");

interface Props extends BallotProps {
  /** More about an option, such as what it costs. */
  about?(option: number): ComponentChildren;
}

export function ApprovalBallot({ rules, choices, photos, value, onChange, about }: Props) {
  const { field, matches } = useOptionSearch(choices);
  const named = (value as number[] | null) ?? [];
  const maxApprovals = Number(rules.method?.mostApprovals ?? 0) || choices.length;
  const change = (option: number, isSelected: boolean) =>
    onChange(isSelected ? [...named, option].sort((a, b) => a - b) : named.filter((one) => one !== option));
  return (
    <>
      {maxApprovals < choices.length && (
        <p class="quiet" role="status">
          {text("chosen", { named: named.length, count: maxApprovals })}
        </p>
      )}
      {field}
      <div class="options">
        {orderOf(rules, choices).map((option) => {
          const [label = "", photo] = [choices[option - 1], photos?.[option - 1]];
          const isSelected = named.includes(option);
          return (
            <label key={option} class="choice" hidden={!matches(label)}>
              <input
                type="checkbox"
                checked={isSelected}
                disabled={!isSelected && named.length >= maxApprovals}
                onChange={() => change(option, !isSelected)}
              />
              {photo && (
                <span class="candidate-photo">
                  <Picture of={photo} alt="" sizes="3rem" />
                </span>
              )}
              <span class="option-text">
                <span dir="auto">{label}</span>
                {about?.(option)}
              </span>
            </label>
          );
        })}
      </div>
    </>
  );
}
