// Lists the thresholds of a vote, each with what was measured and whether it is reached.

import type { Rules } from "../count/model";
import { messages } from "../i18n/messages";
import { formatWeight } from "../i18n/weights";
import { formatScoreWithUnit } from "./format";
import { resultKindOf } from "./result-kinds";
import { SideIcon } from "./side-icon";
import type { TallyViewModel, ThresholdStatus } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

/** "at least 40", "more than 39". */
export function formatRequired({ comparison, needed, scale }: ThresholdStatus): string {
  return text(`least.${comparison}`, { amount: formatWeight(needed, scale) });
}

/** Whether the threshold requires anything. "At least 0" does not. */
export function isThresholdSet({ needed, comparison }: ThresholdStatus): boolean {
  return needed > 0n || comparison === "GT";
}

/** What was measured, what is needed, and whether it is reached, in words. */
export function describeThreshold(one: ThresholdStatus, rules: Rules = {}) {
  // Reaching a veto or an objection threshold stops the proposal.
  const stops = one.name === "veto" || one.base === "AGAINST";
  const key = `measure.${measureOf(one)}` as const;
  const values = { measured: formatScoreWithUnit(one.measured, one.scale) };
  return {
    measured: text.find(`${key}.${resultKindOf(rules).wording}`, values) ?? text(key, values),
    needed: text(stops ? "needed.to-stop" : "needed", { least: formatRequired(one) }),
    reached: text(one.holds ? "reached" : "missed"),
    isGood: one.holds !== stops,
  };
}

export function ThresholdList({ thresholds, rules }: Pick<TallyViewModel, "thresholds" | "rules">) {
  const asked = thresholds.filter(isThresholdSet);
  return asked.length === 0 ? null : (
    <ul class="needed">
      {asked.map((one) => {
        const { measured, needed, reached, isGood } = describeThreshold(one, rules);
        return (
          <li key={one.name}>
            <SideIcon tone={isGood ? "for" : "against"} icon={one.holds ? "check" : "close"} />
            <span>
              {measured} <span class="quiet">· {needed}</span>
              <span class="hidden"> {reached}</span>
            </span>
          </li>
        );
      })}
    </ul>
  );
}

/** A quorum and a veto have their own measures. Other thresholds measure the votes in favour. */
function measureOf({ name, base }: ThresholdStatus) {
  return name === "veto" ? "VETO" : name === "quorum" ? (base as NonNullable<Rules["quorum"]>["base"]) : "FOR";
}
