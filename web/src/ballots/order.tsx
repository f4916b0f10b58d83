import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Icon, type IconName } from "../parts/picture/icon";
import { words } from "../words/words";
import type { BallotProps } from "./kinds";
import { choiceOf, type Entry, entriesOf, level, move, ranksOf, remove } from "./ranking";
import { useSearch } from "./search";
import { useDrag } from "./use-drag";

const text = words<typeof import("../words/ballot.en.json")>("ballot");

type Step = "up" | "down" | "level" | "remove";

/**
 * Options in an order, the best first. They are put into it by pressing them, and moved by dragging or by buttons. What
 * has changed is said to screen readers, and the focus goes to what people press next.
 */
export function Order({ system, rules, choices, value, onChange }: BallotProps) {
  const entries = entriesOf(value);
  const list = useRef<HTMLOListElement>(null);
  const [said, say] = useState("");
  const focus = useFocus();
  const { field, isFound } = useSearch(choices);
  const labelOf = (option: number) => choices[option - 1] ?? "";
  const canShare = rules.method?.equal === true && system !== "ranked-choice" && system !== "stv";

  const change = (next: Entry[], option: number) => {
    onChange(choiceOf(next));
    const at = next.findIndex((entry) => entry.option === option);
    const place = ranksOf(next)[at];
    say(place ? text("place", { name: labelOf(option), place }) : text("no-place", { name: labelOf(option) }));
  };
  const drag = useDrag(list, (from, to) => change(move(entries, from, to), entries[from]?.option ?? 0));
  const press = (step: Step, at: number) => {
    const option = entries[at]?.option ?? 0;
    if (step === "remove") {
      change(remove(entries, at), option);
      focus(`add-${option}`);
      return;
    }
    const next = step === "level" ? level(entries, at) : move(entries, at, step === "up" ? at - 1 : at + 1);
    change(next, option);
    focus(`${step}-${option}`);
  };
  const left = choices.map((_, i) => i + 1).filter((option) => !entries.some((entry) => entry.option === option));
  const add = (option: number) => {
    change([...entries, { option, isLevel: false }], option);
    const others = left.filter((one) => one !== option && isFound(labelOf(one)));
    const next = others.find((one) => one > option) ?? others[0];
    focus(next === undefined ? `ranked-${option}` : `add-${next}`);
  };

  const ranks = ranksOf(entries);
  return (
    <div class="order" ref={focus.within}>
      <p class="hidden" role="status">
        {said}
      </p>
      {entries.length > 0 && (
        <ol ref={list} aria-label={text("your-order")}>
          {entries.map(({ option, isLevel }, at) => (
            <li
              key={option}
              tabIndex={-1}
              data-focus={`ranked-${option}`}
              class={`ranked${isLevel ? " level" : ""}${drag.at === at ? " dragged" : ""}`}
            >
              <span class="grip" aria-hidden="true" onPointerDown={(event) => drag.start(event, at)}>
                <Icon name="grip" />
              </span>
              <span class="rank">{ranks[at]}</span>
              <span class="label" dir="auto">
                {labelOf(option)}
              </span>
              <span class="moves">
                {canShare && at > 0 && (
                  <Move
                    step="level"
                    icon="equal"
                    {...{ option, at, press }}
                    name={labelOf(option)}
                    isPressed={isLevel}
                  />
                )}
                <Move step="up" icon="up" {...{ option, at, press }} name={labelOf(option)} isOff={at === 0} />
                <Move
                  step="down"
                  icon="down"
                  {...{ option, at, press }}
                  name={labelOf(option)}
                  isOff={at === entries.length - 1}
                />
                <Move step="remove" icon="close" {...{ option, at, press }} name={labelOf(option)} />
              </span>
            </li>
          ))}
        </ol>
      )}
      {left.length > 0 && (
        <div class="stack tight">
          <p class="quiet">{text(entries.length === 0 ? "order.begin" : "order.go-on")}</p>
          {field}
          <ul class="options" aria-label={text("not-ranked")}>
            {left.map((option) => (
              <li key={option} hidden={!isFound(labelOf(option))}>
                <button type="button" class="choice add" data-focus={`add-${option}`} onClick={() => add(option)}>
                  <Icon name="plus" />
                  <span dir="auto">{labelOf(option)}</span>
                </button>
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}

interface MoveProps {
  step: Step;
  icon: IconName;
  option: number;
  at: number;
  name: string;
  isOff?: boolean;
  isPressed?: boolean;
  press(step: Step, at: number): void;
}

/** A button that changes the place of an option. At the end of the list it stays, so that the focus does too. */
function Move({ step, icon, option, at, name, isOff = false, isPressed, press }: MoveProps) {
  return (
    <button
      type="button"
      class="icon-button"
      data-focus={`${step}-${option}`}
      aria-label={text(`move.${step}`, { name })}
      aria-disabled={isOff}
      aria-pressed={isPressed}
      onClick={() => isOff || press(step, at)}
    >
      <Icon name={icon} />
    </button>
  );
}

/** Gives the focus back to a button that was moved with its option: browsers take it away from what moves. */
function useFocus() {
  const within = useRef<HTMLDivElement>(null);
  const wanted = useRef<string | null>(null);
  useLayoutEffect(() => {
    if (wanted.current !== null) {
      within.current?.querySelector<HTMLElement>(`[data-focus="${wanted.current}"]`)?.focus();
      wanted.current = null;
    }
  });
  return Object.assign(
    (name: string) => {
      wanted.current = name;
    },
    { within },
  );
}
