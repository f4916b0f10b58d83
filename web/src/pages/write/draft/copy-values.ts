import type { Schemas } from "../../../api/types";
import { withDefaultRules } from "../../../count/defaults";
import { canonicalJson } from "../../../crypto/canonical-json";
import type { WeightScale } from "../../../i18n/weights";
import type { Rules, System } from "../draft-rules";
import { effectiveRules } from "../draft-rules";
import type { DraftValues } from "./draft-values";
import { draftValuesOf, emptyValues } from "./draft-values";
import { rescaled } from "./rescaled";

/** Copies a published proposal to a draft. A correction keeps its dates and voter rules; a copy gets new ones. */
export function copyValues(
  source: Schemas["Proposal"],
  settings: Schemas["SpaceSettings"],
  scale: WeightScale,
  isCorrection: boolean,
): DraftValues {
  const all = draftValuesOf(
    source.meeting ? { ...source, rules: outsideMeeting(source.rules ?? {}) } : source,
    settings,
  );
  const isNotWithdrawn = (_: unknown, i: number) => !source.withdrawn?.includes(i + 1);
  const values = {
    ...all,
    choices: all.choices.filter(isNotWithdrawn),
    profiles: all.profiles.filter(isNotWithdrawn),
    rules: rescaled(all.rules, source, scale),
    actions: rescaled(all.actions, source, scale),
  };
  const defaults = withDefaultRules(source.system as System, effectiveRules(null, settings));
  // Always copy `approval` and `ties` for an election, or the form would apply its own defaults.
  const usual = values.system === "election" ? { ...defaults, approval: null, ties: null } : defaults;
  const rulesNotCopied = [
    "edition",
    ...(source.rules?.token ? ["token", "delegation"] : []),
    ...(isCorrection ? [] : ["inviteesEligible"]),
  ];
  // Published rules are complete, but a draft holds only those that differ from the space's defaults.
  const own = Object.entries(values.rules).filter(
    ([name, rule]) =>
      !rulesNotCopied.includes(name) && canonicalJson(rule) !== canonicalJson(Reflect.get(usual, name) ?? null),
  );
  // Published rules omit options that are off. Set those to false, or the form would suggest them again.
  const rules = {
    ...(isCorrection && {
      inviteesEligible: !!source.rules?.inviteesEligible,
      oneMemberOneVote: !!source.rules?.oneMemberOneVote,
    }),
    ...Object.fromEntries(own),
  };
  const { start, length, end } = isCorrection ? values : emptyValues(settings);
  return { ...values, rules, start, length, end };
}

/** Adapts a meeting's rules to a standalone vote: no paper ballots, and participation instead of attendance. */
function outsideMeeting({ paper: _, ending: __, delegation: ___, quorum, approval, ...rest }: Rules): Rules {
  const byBallots = <T>(base: T) => (base === "PRESENT_WEIGHT" ? "CAST" : base);
  return {
    ...rest,
    ...(quorum && {
      quorum: { ...quorum, base: quorum.base === "PRESENT" ? "PRESENT_OR_REPRESENTED" : byBallots(quorum.base) },
    }),
    ...(approval && { approval: { ...approval, base: byBallots(approval.base) } }),
  };
}
