import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../components/picture/icon";
import { messages } from "../i18n/messages";
import { CandidateRow } from "./candidate-row";
import type { BallotProps } from "./kinds";
import { useOptionSearch } from "./option-search";
import { moveOption, type RankedOption, rankNumbers, removeOption, toChoice, toggleTie, toRanking } from "./ranking";
import { useDragToReorder } from "./use-drag-to-reorder";

const text = messages<typeof import("../i18n/ballot.en.json")>("ballot");

const STEP_ICONS = { up: "up", down: "down", level: "equal", remove: "close" } as const;

type Step = keyof typeof STEP_ICONS;

/**
 * A ballot that ranks options. Voters add them by pressing and reorder them by dragging or with buttons. Changes are
 * announced to screen readers, and the focus moves to the next likely button.
 */
export function RankingBallot({ system, rules, choices, withdrawn = [], value, onChange }: BallotProps) {
  const entries = toRanking(value);
  const list = useRef<HTMLOListElement>(null);
  const [announcement, announce] = useState("");
  const focus = useFocus();
  const { field, matches } = useOptionSearch(choices);
  const labelOf = (option: number) => choices[option - 1] ?? "";
  const allowsTies = rules.method?.equal === true && system !== "ranked-choice" && system !== "stv";

  const change = (next: RankedOption[], option: number) => {
    onChange(toChoice(next));
    const at = next.findIndex((entry) => entry.option === option);
    const place = rankNumbers(next)[at];
    announce(place ? text("place", { name: labelOf(option), place }) : text("no-place", { name: labelOf(option) }));
  };
  const drag = useDragToReorder(list, (from, to) => change(moveOption(entries, from, to), entries[from]?.option ?? 0));
  const press = (step: Step, at: number) => {
    const option = entries[at]?.option ?? 0;
    if (step === "remove") {
      change(removeOption(entries, at), option);
      focus(`add-${option}`);
      return;
    }
    const next = step === "level" ? toggleTie(entries, at) : moveOption(entries, at, step === "up" ? at - 1 : at + 1);
    change(next, option);
    focus(`${step}-${option}`);
  };
  const unranked = choices
    .map((_, i) => i + 1)
    .filter((option) => !withdrawn.includes(option) && !entries.some((entry) => entry.option === option));
  const add = (option: number) => {
    change([...entries, { option, isTied: false }], option);
    const others = unranked.filter((one) => one !== option && matches(labelOf(one)));
    const next = others.find((one) => one > option) ?? others[0];
    focus(next === undefined ? `ranked-${option}` : `add-${next}`);
  };

  const ranks = rankNumbers(entries);
  const movable = (option: number, at: number) => ({ option, at, press, name: labelOf(option) });
  return (
    <div class="order" ref={focus.within}>
      <p class="hidden" role="status">
        {announcement}
      </p>
      {entries.length > 0 && (
        <ol ref={list} aria-label={text("your-order")}>
          {entries.map(({ option, isTied }, at) => (
            <li
              key={option}
              tabIndex={-1}
              data-focus={`ranked-${option}`}
              class={`ranked${isTied ? " level" : ""}${drag.at === at ? " dragged" : ""}`}
            >
              <span class="grip" aria-hidden="true" onPointerDown={(event) => drag.start(event, at)}>
                <Icon name="grip" />
              </span>
              <span class="rank">{ranks[at]}</span>
              <span class="label" dir="auto">
                {labelOf(option)}
              </span>
              <span class="moves">
                {allowsTies && at > 0 && <MoveButton {...movable(option, at)} step="level" isPressed={isTied} />}
                <MoveButton {...movable(option, at)} step="up" isDisabled={at === 0} />
                <MoveButton {...movable(option, at)} step="down" isDisabled={at === entries.length - 1} />
                <MoveButton {...movable(option, at)} step="remove" />
              </span>
            </li>
          ))}
        </ol>
      )}
      {unranked.length > 0 && (
        <div class="stack tight">
          <p class="quiet">{text(entries.length === 0 ? "order.begin" : "order.go-on")}</p>
          {field}
          <ul class="options" aria-label={text("not-ranked")}>
            {unranked.map((option) => (
              <li key={option} hidden={!matches(labelOf(option))}>
                <button type="button" class="choice add" data-focus={`add-${option}`} onClick={() => add(option)}>
                  <Icon name="plus" />
                  <span dir="auto">{labelOf(option)}</span>
                </button>
              </li>
            ))}
          </ul>
        </div>
      )}
      {withdrawn.map((option) => (
        <CandidateRow key={option} name={labelOf(option)} profile={undefined} isWithdrawn />
      ))}
    </div>
  );
}

interface MoveProps {
  step: Step;

  option: number;
  at: number;
  name: string;
  isDisabled?: boolean;
  isPressed?: boolean;
  press(step: Step, at: number): void;
}

/** Moves an option. At the end of the list it is only marked as disabled, so that it keeps the focus. */
function MoveButton({ step, option, at, name, isDisabled = false, isPressed, press }: MoveProps) {
  return (
    <button
      type="button"
      class="icon-button"
      data-focus={`${step}-${option}`}
      aria-label={text(`move.${step}`, { name })}
      aria-disabled={isDisabled}
      aria-pressed={isPressed}
      onClick={() => isDisabled || press(step, at)}
    >
      <Icon name={STEP_ICONS[step]} />
    </button>
  );
}

/** Restores the focus after a render, because browsers drop it when an element moves. */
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
