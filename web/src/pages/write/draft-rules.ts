// Computes the voting rules of a draft from its own rules, its voting system and the defaults of its space.
import type { Schemas } from "../../api/types";

export type System = Schemas["DraftRequest"]["system"];
export type Rules = NonNullable<Schemas["Rules"]>;

/** The systems besides yes or no and elections, the most used first. */
export const OTHER_SYSTEMS = [
  "single-choice",
  "weighted",
  "approval",
  "ranked-choice",
  "quadratic",
  "stv",
  "budget",
  "optimistic",
  "score",
  "borda",
  "copeland",
  "schulze",
] as const satisfies readonly System[];

/** Whether authors name the options. Other votes are for, against or abstain. */
export function hasOptions(system: string): boolean {
  return system !== "basic" && system !== "optimistic";
}

/** Whether a system can be counted from totals alone, which secret ballots require. */
export function canBeSecret(system: string): boolean {
  return ["basic", "optimistic", "single-choice", "approval", "budget", "score"].includes(system);
}

/** Turns secrecy on or off in the draft's own rules, and removes the rules that conflict with it. */
export function withSecrecy({ secret, ...own }: Rules, isSecret: boolean, settings: Schemas["SpaceSettings"]): Rules {
  if (!isSecret) {
    const { visibility: _, leastBallots: __, ...open } = own;
    return secret || !own.visibility ? open : { ...open, visibility: own.visibility };
  }
  const { ending, quorum } = effectiveRules(own, settings);
  const byTurnout = ["CAST", "TURNOUT", "PRESENT_OR_REPRESENTED"].includes(quorum?.base ?? "CAST");
  const extension = byTurnout && ending?.extensionSeconds ? { extensionSeconds: ending.extensionSeconds } : {};
  return {
    ...own,
    secret: "belenios-3.3.0",
    visibility: "HIDDEN_UNTIL_CLOSE",
    ...(ending && !ending.chair && { ending: extension }),
  };
}

/** Turns "the chair ends the vote" on or off in the draft's own rules. It replaces all other ending rules. */
export function withChair({ ending: _, ...own }: Rules, isOn: boolean, settings: Schemas["SpaceSettings"]): Rules {
  if (isOn) {
    return { ...own, ending: { chair: true } };
  }
  return effectiveRules(own, settings).ending?.chair ? { ...own, ending: {} } : own;
}

/** The space's default rules, overridden by the draft's own. */
export function effectiveRules(own: Schemas["Rules"], { defaultRules }: Schemas["SpaceSettings"]): Rules {
  return { ...((defaultRules ?? {}) as Rules), ...own };
}

/** The draft's own rules after a change of the system: only those that every system supports. */
export function rulesForSystem(system: System, own: Schemas["Rules"], settings: Schemas["SpaceSettings"]): Rules {
  const { changeOfVote, delegation, finalMinutes, inviteesEligible, oneMemberOneVote, quorum, survey, visibility } =
    own ?? {};
  const isGeneral = ["CAST", "TURNOUT", "PRESENT_OR_REPRESENTED"].includes(quorum?.base ?? "");
  const kept = {
    changeOfVote,
    delegation,
    finalMinutes,
    inviteesEligible,
    oneMemberOneVote,
    survey,
    visibility,
    ending: own?.ending?.chair || effectiveRules(null, settings).ending?.chair ? own?.ending : undefined,
    quorum: isGeneral && system !== "optimistic" ? quorum : undefined,
  };
  const set = Object.fromEntries(Object.entries(kept).filter(([, value]) => value !== undefined)) as Rules;
  return { ...compatibleOverrides(system, (settings.defaultRules ?? {}) as Rules), ...set };
}

/** Overrides for defaults of the space that this system does not support. */
function compatibleOverrides(system: System, defaults: Rules): Rules {
  const needsObjections = system === "optimistic" && defaults.quorum && defaults.quorum.base !== "AGAINST";
  const cannotRepeat = (system === "stv" || system === "budget") && defaults.ties === "RUNOFF";
  return {
    ...(needsObjections && {
      quorum: { base: "AGAINST", comparison: "GE", numerator: "1", denominator: "5" },
    }),
    ...(cannotRepeat && { ties: "STATUS_QUO" }),
  };
}
