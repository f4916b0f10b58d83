import { useEffect, useRef } from "preact/hooks";
import type { CandidateProfile } from "../../../ballots/candidates";
import { Button } from "../../../components/form/button";
import { Field } from "../../../components/form/field";
import { lazy } from "../../../components/loading/lazy";
import { Disclosure } from "../../../components/page/disclosure";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";
import { TEXT_LIMITS } from "../validation";
import { type OptionValues, type SystemOrElection, withPastedOptions } from "./option-values";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

const ProfileFields = lazy(() => import("./profile-fields"), ["files"], null, "at-once");

const NO_PROFILE: CandidateProfile = { photo: null, statement: "" };

interface Props {
  /** The prefix of the field names. */
  path?: string;
  system: SystemOrElection;
  value: OptionValues;
  onChange(value: OptionValues): void;
}

/** Edits a vote's options or candidates, with seats, costs and profiles where the voting system needs them. */
export function OptionFields({ path = "", system, value, onChange }: Props) {
  const { choices, costs, profiles } = value;
  const isElection = system === "election";
  // A photo upload finishes later, so it must read the latest values instead of those it started with.
  const latest = useRef(value);
  latest.current = value;
  const setProfile = (at: number, changed: Partial<CandidateProfile>) => {
    const current = latest.current;
    onChange({
      ...current,
      profiles: current.choices.map((_, i) => ({ ...(current.profiles[i] ?? NO_PROFILE), ...(i === at && changed) })),
    });
  };
  const root = useRef<HTMLDivElement>(null);
  const added = useRef(false);
  // A new option gets the focus once it is drawn.
  useEffect(() => {
    if (added.current) {
      added.current = false;
      root.current?.querySelector<HTMLElement>(`[name="${path}choices[${choices.length - 1}]"]`)?.focus();
    }
  }, [choices.length, path]);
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
      const next = root.current?.querySelector<HTMLElement>(`[name="${path}choices[${at + 1}]"]`);
      next ? next.focus() : add();
    }
  };
  /** A pasted list becomes one option for each line. */
  const pasteLines = (event: ClipboardEvent, at: number) => {
    const next = withPastedOptions(value, at, event.clipboardData?.getData("text") ?? "");
    if (next !== null) {
      event.preventDefault();
      onChange(next);
    }
  };
  return (
    <div class="stack tight option-fields" ref={root}>
      {(system === "stv" || isElection) && (
        <Field
          name={`${path}seats`}
          label={text("seats")}
          type="number"
          value={value.seats}
          required
          onInput={({ currentTarget }) => onChange({ ...value, seats: currentTarget.value })}
        />
      )}
      {system === "budget" && (
        <Field
          name={`${path}budget`}
          label={text("budget")}
          inputMode="numeric"
          value={value.budget}
          required
          onInput={({ currentTarget }) => onChange({ ...value, budget: currentTarget.value })}
        />
      )}

      {choices.map((choice, i) => (
        <div key={i}>
          <div class="option-row">
            <Field
              name={`${path}choices[${i}]`}
              label={text(isElection ? "candidate" : "option", { number: i + 1 })}
              value={choice}
              maxLength={TEXT_LIMITS.choice}
              onInput={({ currentTarget }) => set("choices", i, currentTarget.value)}
              onKeyDown={(event) => focusNext(event, i)}
              onPaste={(event) => pasteLines(event, i)}
            />
            {system === "budget" && (
              <Field
                name={`${path}costs[${i}]`}
                label={text("cost")}
                inputMode="numeric"
                value={costs[i] ?? ""}
                onInput={({ currentTarget }) => set("costs", i, currentTarget.value)}
              />
            )}
            {choices.length > (isElection ? 1 : 2) && (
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
            <Disclosure title={text("profile")}>
              {() => (
                <ProfileFields
                  name={choice || text("candidate", { number: i + 1 })}
                  field={`${path}statements[${i}]`}
                  value={profiles[i] ?? NO_PROFILE}
                  onChange={(changed) => setProfile(i, changed)}
                />
              )}
            </Disclosure>
          )}
        </div>
      ))}
      <div>
        <Button kind="small" icon="plus" label={text(isElection ? "candidate.add" : "option.add")} onClick={add} />
      </div>
    </div>
  );
}
