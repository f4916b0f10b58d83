// Turns a draft into the values of its step "vote", and these into a patch.
import type { FieldProblem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { joinProfiles, splitProfiles } from "../../../ballots/candidates";
import { isElection } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import {
  canBeSecret,
  hasOptions,
  type Rules,
  rulesForSystem,
  rulesPatch,
  type System,
  withSecrecy,
} from "../draft-rules";
import { type Kind, type OptionValues, validateOptions } from "./option-fields";
import { parseAmount } from "./parse-amount";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");
const MAX_SECRET_ANSWERS = 100;
const MAJORITY = { base: "FOR_AGAINST", comparison: "GT", numerator: "1", denominator: "2" } as const;
const USUAL_SWITCHES = ["none", "shuffled", "runoff"];

export interface VoteValues extends OptionValues {
  system: Kind;
  secret: boolean;
}

/** The template "Elect a board". */
export const BOARD: Partial<VoteValues> = { system: "election", secret: true, seats: "3" };

export const systemOf = ({ system }: VoteValues): System => (system === "election" ? "approval" : system);

export const isSecret = (values: VoteValues): boolean => values.secret && canBeSecret(systemOf(values));

export function valuesOf({ system, choices, rules, body }: Schemas["Proposal"]): VoteValues {
  const { method = {}, approval, ties, secret } = rules ?? {};
  const elects = isElection(system, { method });
  const switches = {
    majority: approval !== undefined,
    none: method.none,
    shuffled: method.shuffled,
    runoff: ties === "RUNOFF",
  };
  return {
    system: elects ? "election" : (system as System),
    secret: secret !== undefined,
    choices: hasOptions(system) ? choices : ["", ""],
    profiles: elects ? splitProfiles(body, choices).profiles : [],
    costs: method.costs ?? [],
    budget: method.budget ?? "",
    seats: method.seats ?? "2",
    most: (elects && method.mostApprovals) || "",
    switches: elects ? Object.entries(switches).flatMap(([name, isOn]) => (isOn ? [name] : [])) : USUAL_SWITCHES,
  };
}

export function validateVote(values: VoteValues): (FieldProblem | null)[] {
  // Each of the points 0 to 10 is an answer.
  const most = Math.floor(MAX_SECRET_ANSWERS / (values.system === "score" ? 11 : 1));
  const isTooLarge = isSecret(values) && values.choices.length > most;
  return hasOptions(values.system)
    ? [
        ...validateOptions(values.system, values),
        isTooLarge ? { field: "secret", rule: "", message: text("flaw.secret", { most }) } : null,
      ]
    : [];
}

export const isComplete = (values: VoteValues): boolean => validateVote(values).every((error) => error === null);

export function patchOf(
  values: VoteValues,
  draft: Schemas["Proposal"],
  settings: Schemas["SpaceSettings"],
): Schemas["DraftPatch"] {
  const system = systemOf(values);
  const before = valuesOf(draft);
  const kept: Rules =
    values.system === before.system ? { ...draft.rules } : rulesForSystem(system, draft.rules, settings);
  const choices = hasOptions(system) ? values.choices.map((choice) => choice.trim()) : null;
  const intro = before.system === "election" ? splitProfiles(draft.body, draft.choices).intro : draft.body;
  return {
    system,
    choices,
    ...(values.system === "election" && { body: joinProfiles(intro, values.choices, values.profiles) }),
    ...rulesPatch(draft.rules, withSecrecy(withMethod(kept, values), isSecret(values), settings)),
  };
}

function withMethod(kept: Rules, { system, budget, costs, seats, most, switches, choices }: VoteValues): Rules {
  switch (system) {
    case "budget":
      return {
        ...kept,
        method: {
          ...kept.method,
          budget: parseAmount(budget) ?? "",
          costs: choices.map((_, i) => parseAmount(costs[i] ?? "") ?? ""),
        },
      };
    case "stv":
      return { ...kept, method: { ...kept.method, seats } };
    case "election": {
      const { approval = MAJORITY, ties = "STATUS_QUO", ...rest } = kept;
      return {
        ...rest,
        method: {
          seats,
          ...(most && { mostApprovals: most }),
          none: switches.includes("none"),
          shuffled: switches.includes("shuffled"),
        },
        ...(switches.includes("majority") && { approval }),
        ties: switches.includes("runoff") ? "RUNOFF" : ties === "RUNOFF" ? "STATUS_QUO" : ties,
      };
    }
    default:
      return kept;
  }
}
