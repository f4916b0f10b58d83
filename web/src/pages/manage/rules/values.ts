import type { Schemas } from "../../../api/types";
import type { Role } from "../../../rules/roles";

export type Settings = Schemas["SpaceSettings"];
type Rules = NonNullable<Settings["defaultRules"]>;

/** The defaults of all voting systems. */
const USUAL = { changeOfVote: "UNTIL_CLOSE", visibility: "PUBLIC_LIVE", ties: "DEFEAT" } as const;
type Usual = keyof typeof USUAL;

interface Quorum {
  base: string;
  comparison: string;
  amount?: string;
  numerator?: string;
  denominator?: string;
}

/** The quorums that the form offers as a share in percent. */
export const SHARES = ["PRESENT_OR_REPRESENTED", "TURNOUT", "CAST"] as const;

/** What the form shows for a quorum: a share in percent, none, or one that it leaves as it is. */
export interface QuorumChoice {
  kind: (typeof SHARES)[number] | "NONE" | "OTHER";
  percent: string;
}

const ruleOf = (settings: Settings, name: string) => (settings.defaultRules as Rules | null | undefined)?.[name];

/** A rule with a few choices, also where it is the default. */
export function choiceOf(settings: Settings, name: Usual): string {
  const rule = ruleOf(settings, name);
  return typeof rule === "string" ? rule : USUAL[name];
}

/** How many times a vote can be passed on: "0" to "8". */
export function depthOf(settings: Settings): string {
  return (ruleOf(settings, "delegation") as { depth?: string } | undefined)?.depth ?? "1";
}

export function quorumOf(settings: Settings): QuorumChoice {
  const quorum = ruleOf(settings, "quorum") as Quorum | undefined;
  if (quorum === undefined || quorum.amount === "0") {
    return { kind: "NONE", percent: "20" };
  }
  const { base, comparison, numerator, denominator } = quorum;
  const percent = numerator && denominator ? (Number(numerator) * 100) / Number(denominator) : Number.NaN;
  const kind = SHARES.find((one) => one === base);
  return kind && comparison === "GE" && Number.isInteger(percent)
    ? { kind, percent: String(percent) }
    : { kind: "OTHER", percent: "20" };
}

/** The settings that the form describes. What it does not know stays as it is. */
export function toSettings(form: FormData, old: Settings): Settings {
  const value = (name: string) => String(form.get(`settings.${name}`) ?? "").trim();
  const number = (name: string) => Number(value(name)) || 0;
  const limit = (name: string) => (value(name) === "" ? null : number(name));
  return {
    ...old,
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

function toRules(value: (name: string) => string, old: Settings): Rules {
  const rules: Record<string, unknown> = { ...old.defaultRules };
  for (const [name, usual] of Object.entries(USUAL)) {
    const chosen = value(`defaultRules.${name}`);
    // Only what differs is written, so that it fits all ways of voting.
    if (chosen === usual) {
      delete rules[name];
    } else {
      rules[name] = chosen;
    }
  }
  rules["delegation"] = { ...(rules["delegation"] as object), depth: value("defaultRules.delegation.depth") };
  const kind = value("defaultRules.quorum");
  if (kind === "NONE") {
    rules["quorum"] = { base: "CAST", comparison: "GE", amount: "0" };
  } else if (kind !== "OTHER") {
    const numerator = value("defaultRules.quorum.numerator");
    rules["quorum"] = { base: kind, comparison: "GE", numerator, denominator: "100" };
  }
  return rules as Rules;
}
