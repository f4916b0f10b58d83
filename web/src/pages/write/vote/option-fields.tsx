// The fields for a vote's options, with seats for STV and costs for a budget, and their validation.
import { Fragment } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { FieldProblem } from "../../../api/problem";
import type { Profile } from "../../../ballots/candidates";
import { Field } from "../../../components/form/field";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";
import type { System } from "../draft-rules";
import { TEXT_LIMITS, validateLength } from "../validation";
import { ElectionFields, type ElectionValues, ProfileFields, validateElection } from "./election-fields";
import { parseAmount } from "./parse-amount";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

export interface OptionValues extends ElectionValues {
  choices: readonly string[];
  profiles: readonly Profile[];
  /** What each costs, in a vote on a budget. */
  costs: readonly string[];
  budget: string;
}

/** An election is approval with seats. */
export type Kind = System | "election";

const NO_PROFILE: Profile = { photo: null, statement: "" };

interface Props {
  system: Kind;
  value: OptionValues;
  onChange(value: OptionValues): void;
}

export function OptionFields({ system, value, onChange }: Props) {
  const { choices, costs, profiles } = value;
  const isElection = system === "election";
  // An upload ends later, when other fields may have changed.
  const latest = useRef(value);
  latest.current = value;
  const setProfile = (at: number, changed: Partial<Profile>) => {
    const now = latest.current;
    onChange({
      ...now,
      profiles: now.choices.map((_, i) => ({ ...(now.profiles[i] ?? NO_PROFILE), ...(i === at && changed) })),
    });
  };
  const root = useRef<HTMLDivElement>(null);
  const added = useRef(false);
  // A new option gets the focus once it is drawn.
  useEffect(() => {
    if (added.current) {
      added.current = false;
      root.current?.querySelector<HTMLElement>(`[name="choices[${choices.length - 1}]"]`)?.focus();
    }
  }, [choices.length]);
  const add = () => {
    added.current = true;
    onChange({ ...value, choices: [...choices, ""] });
  };
  const set = (name: "choices" | "costs", at: number, typed: string) =>
    onChange({ ...value, [name]: choices.map((_, i) => (i === at ? typed : (value[name][i] ?? ""))) });
  const remove = (at: number) =>
    onChange({
      ...value,
      choices: choices.filter((_, i) => i !== at),
      costs: costs.filter((_, i) => i !== at),
      profiles: profiles.filter((_, i) => i !== at),
    });
  /** Enter goes on to the next option, as in a list. */
  const focusNext = (event: KeyboardEvent, at: number) => {
    if (event.key === "Enter" && !event.isComposing) {
      event.preventDefault();
      const next = root.current?.querySelector<HTMLElement>(`[name="choices[${at + 1}]"]`);
      next ? next.focus() : add();
    }
  };
  return (
    <div class="stack" ref={root}>
      {system === "stv" && (
        <Field
          name="seats"
          label={text("seats")}
          type="number"
          value={value.seats}
          required
          onInput={({ currentTarget }) => onChange({ ...value, seats: currentTarget.value })}
        />
      )}
      {system === "budget" && (
        <Field
          name="budget"
          label={text("budget")}
          hint={text("budget.hint")}
          inputMode="numeric"
          value={value.budget}
          required
          onInput={({ currentTarget }) => onChange({ ...value, budget: currentTarget.value })}
        />
      )}
      {isElection && <ElectionFields value={value} onChange={(changed) => onChange({ ...value, ...changed })} />}
      <h2>{text(isElection ? "candidates" : "options")}</h2>
      {choices.map((choice, i) => (
        <Fragment key={i}>
          <div class="option-row">
            <Field
              name={`choices[${i}]`}
              label={text(isElection ? "candidate" : "option", { number: i + 1 })}
              value={choice}
              maxLength={TEXT_LIMITS.choice[1]}
              required
              onInput={({ currentTarget }) => set("choices", i, currentTarget.value)}
              onKeyDown={(event) => focusNext(event, i)}
            />
            {system === "budget" && (
              <Field
                name={`costs[${i}]`}
                label={text("cost")}
                inputMode="numeric"
                value={costs[i] ?? ""}
                required
                onInput={({ currentTarget }) => set("costs", i, currentTarget.value)}
              />
            )}
            {choices.length > 2 && (
              <button
                type="button"
                class="icon-button"
                aria-label={text("option.remove", { name: choice || i + 1 })}
                onClick={() => remove(i)}
              >
                <Icon name="close" />
              </button>
            )}
          </div>
          {isElection && (
            <ProfileFields
              name={choice || text("candidate", { number: i + 1 })}
              index={i}
              value={profiles[i] ?? NO_PROFILE}
              onChange={(changed) => setProfile(i, changed)}
            />
          )}
        </Fragment>
      ))}
      <div>
        <button type="button" class="button" onClick={add}>
          <Icon name="plus" />
          {text(isElection ? "candidate.add" : "option.add")}
        </button>
      </div>
    </div>
  );
}

export function validateOptions(system: Kind, values: OptionValues): (FieldProblem | null)[] {
  const { choices, costs, budget, seats } = values;
  const same = (one: string, other: string) => one.trim().toLowerCase() === other.trim().toLowerCase();
  const error = (field: string, isWrong: boolean, message: string) => (isWrong ? { field, rule: "", message } : null);
  return [
    ...choices.map((choice, i) => validateLength(`choices[${i}]`, choice, TEXT_LIMITS.choice)),
    ...choices.map((choice, i) =>
      error(`choices[${i}]`, choice !== "" && choices.findIndex((one) => same(one, choice)) < i, text("rule.distinct")),
    ),
    error("seats", system === "stv" && !(Number(seats) >= 1 && Number(seats) < choices.length), text("flaw.seats")),
    ...(system === "election" ? validateElection(values, choices.length) : []),
    error("budget", system === "budget" && parseAmount(budget) === null, text("flaw.amount")),
    ...choices.map((_, i) =>
      error(`costs[${i}]`, system === "budget" && parseAmount(costs[i] ?? "") === null, text("flaw.amount")),
    ),
  ];
}
