// Converts between a space's settings and the values of the rules form.
import type { Schemas } from "../../../api/types";
import type { Role } from "../../../rules/roles";

export type SpaceSettings = Schemas["SpaceSettings"];
type Rules = NonNullable<SpaceSettings["defaultRules"]>;

/** The defaults of all voting systems. */
const DEFAULTS = { changeOfVote: "UNTIL_CLOSE", visibility: "PUBLIC_LIVE", ties: "DEFEAT" } as const;
type DefaultedRule = keyof typeof DEFAULTS;

interface Quorum {
  base: string;
  comparison: string;
  amount?: string;
  numerator?: string;
  denominator?: string;
}

/** The quorums that the form offers as a share in percent. */
export const PERCENT_QUORUMS = ["PRESENT_OR_REPRESENTED", "TURNOUT", "CAST"] as const;

/** The form's view of a quorum: a percentage, `NONE`, or `OTHER` for one that the form cannot edit. */
export interface QuorumChoice {
  kind: (typeof PERCENT_QUORUMS)[number] | "NONE" | "OTHER";
  percent: string;
}

const ruleOf = (settings: SpaceSettings, name: string) => (settings.defaultRules as Rules | null | undefined)?.[name];

/** The value of a rule, or its default. */
export function ruleChoiceOf(settings: SpaceSettings, name: DefaultedRule): string {
  const rule = ruleOf(settings, name);
  return typeof rule === "string" ? rule : DEFAULTS[name];
}

/** The maximum length of a delegation chain, "0" to "8". "0" forbids delegation. */
export function delegationDepthOf(settings: SpaceSettings): string {
  return (ruleOf(settings, "delegation") as { depth?: string } | undefined)?.depth ?? "1";
}

export function quorumChoiceOf(settings: SpaceSettings): QuorumChoice {
  const quorum = ruleOf(settings, "quorum") as Quorum | undefined;
  if (quorum === undefined || quorum.amount === "0") {
    return { kind: "NONE", percent: "20" };
  }
  const { base, comparison, numerator, denominator } = quorum;
  const percent = numerator && denominator ? (Number(numerator) * 100) / Number(denominator) : Number.NaN;
  const kind = PERCENT_QUORUMS.find((one) => one === base);
  return kind && comparison === "GE" && Number.isInteger(percent)
    ? { kind, percent: String(percent) }
    : { kind: "OTHER", percent: "20" };
}

/** The settings that the form describes. Settings without a field keep their old values. */
export function toSettings(form: FormData, old: SpaceSettings): SpaceSettings {
  const value = (name: string) => String(form.get(`settings.${name}`) ?? "").trim();
  const number = (name: string) => Number(value(name)) || 0;
  const limit = (name: string) => (value(name) === "" ? null : number(name));
  return {
    ...old,
    ...(old.token &&
      form.has("settings.token.minimum") && {
        token: {
          ...old.token,
          minimum: value("token.minimum"),
          excluded: value("token.excluded")
            .split(/[\s,;]+/)
            .filter(Boolean),
          delegation: value("token.delegation") as Schemas["TokenDelegation"],
        },
      }),
    voting: {
      durationSeconds: limit("voting.durationSeconds"),
      timeZone: value("voting.timeZone") || null,
    },
    defaultRules: toRules(value, old),
    proposing: {
      role: value("proposing.role") as Role,
      actionsRole: value("proposing.actionsRole") as Role,
      threshold: value("proposing.threshold"),
      openPerAuthor: limit("proposing.openPerAuthor"),
      perAuthorPerDay: limit("proposing.perAuthorPerDay"),
    },
    signOffs: { count: number("signOffs.count"), role: value("signOffs.role") as Role },
    timelock: {
      challengeSeconds: number("timelock.challengeSeconds"),
      minDelaySeconds: number("timelock.minDelaySeconds"),
      graceSeconds: number("timelock.graceSeconds"),
      vetoRoles: form.getAll("settings.timelock.vetoRoles") as Role[],
    },
    onlyByProposal: value("onlyByProposal") === "true",
  };
}

function toRules(value: (name: string) => string, old: SpaceSettings): Rules {
  const rules: Record<string, unknown> = { ...old.defaultRules };
  for (const [name, fallback] of Object.entries(DEFAULTS)) {
    const chosen = value(`defaultRules.${name}`);
    // Leave out defaults, so that the rules fit every voting system.
    if (chosen === fallback) {
      delete rules[name];
    } else {
      rules[name] = chosen;
    }
  }
  if (old.token) {
    delete rules["delegation"];
  } else {
    rules["delegation"] = { ...(rules["delegation"] as object), depth: value("defaultRules.delegation.depth") };
  }
  if (value("defaultRules.oneMemberOneVote") === "true") {
    rules["oneMemberOneVote"] = true;
  } else {
    delete rules["oneMemberOneVote"];
  }
  const kind = value("defaultRules.quorum");
  if (kind === "NONE") {
    rules["quorum"] = { base: "CAST", comparison: "GE", amount: "0" };
  } else if (kind !== "OTHER") {
    const numerator = value("defaultRules.quorum.numerator");
    rules["quorum"] = { base: kind, comparison: "GE", numerator, denominator: "100" };
  }
  return rules as Rules;
}
