import { useId } from "../components/form/use-id";
import type { BallotProps } from "./kinds";
import { useOptionSearch } from "./option-search";

/** A ballot with radio buttons: for or against, or one of several options. */
export function SingleChoiceBallot({ system, choices, value, onChange }: BallotProps) {
  const name = useId();
  const { field, matches } = useOptionSearch(choices);
  const isForOrAgainst = system === "basic" || system === "optimistic";
  return (
    <>
      {field}
      <div class={isForOrAgainst ? "options few" : "options"}>
        {choices.map((label, i) => (
          <label key={i} class="choice" hidden={!matches(label)}>
            <input type="radio" name={name} checked={value === i + 1} onChange={() => onChange(i + 1)} />
            <span dir="auto">{label}</span>
          </label>
        ))}
      </div>
    </>
  );
}
