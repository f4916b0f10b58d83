// Formats a result's percentages. Their base (votes cast, eligible weight…) is the one that the majority rule uses.

import { isElection } from "../count/model";
import { Ratio } from "../count/ratio";
import { messages } from "../i18n/messages";
import { formatRatioShare } from "./format";
import type { TallyViewModel } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

const ABSTAIN = 3;

function baseOf({ system, rules, scores, cast, blank, eligible, present }: TallyViewModel) {
  const base = system === "optimistic" && !rules.quorum?.amount ? "ELIGIBLE" : rules.approval?.base;
  if (base === "ELIGIBLE" && eligible !== null) {
    return { name: base, whole: Ratio.of(eligible) } as const;
  }
  if (base === "PRESENT_WEIGHT" && present !== undefined) {
    return { name: base, whole: Ratio.parse(present) } as const;
  }
  if (system === "basic" && (base ?? "FOR_AGAINST") === "FOR_AGAINST") {
    const sides = scores.filter(({ choice }) => choice !== ABSTAIN);
    return { name: "FOR_AGAINST", whole: sides.reduce((sum, { value }) => sum.plus(value), Ratio.ZERO) } as const;
  }
  if (base === "FOR_AGAINST" && isElection(system, rules) && blank > 0n) {
    return { name: "NOT_BLANK", whole: Ratio.of(cast - blank) } as const;
  }
  return { name: "CAST", whole: Ratio.of(cast) } as const;
}

/** An option's percentage; null for abstentions that the rule leaves out, and if no vote counts. */
export function formatOptionShare(model: TallyViewModel, choice: number): string | null {
  const { name, whole } = baseOf(model);
  const value = model.scores.find((one) => one.choice === choice)?.value;
  const isLeftOut = name === "FOR_AGAINST" && choice === ABSTAIN;
  return !value || isLeftOut || whole.numerator === 0n ? null : formatRatioShare(value, whole);
}

/** Names the base of the percentages: "% of votes cast". */
export function describeShareBase(model: TallyViewModel): string {
  return text(`base.${baseOf(model).name}`);
}
