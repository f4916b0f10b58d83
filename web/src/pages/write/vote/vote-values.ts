// Converts between the system, options and method of a draft and the values of their fields.
import type { FieldProblem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { splitProfiles } from "../../../ballots/candidates";
import { isElection, noneOption } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { canBeSecret, hasOptions, type Rules, type System } from "../draft-rules";
import { errorIf } from "../validation";
import { filledRows, type OptionValues, type SystemOrElection, validateOptions } from "./option-values";
import { parseAmount } from "./parse-amount";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");
const MAX_SECRET_ANSWERS = 100;
const MAJORITY = { base: "FOR_AGAINST", comparison: "GT", numerator: "1", denominator: "2" } as const;
const USUAL_SWITCHES = ["none", "shuffled", "runoff", "second-round"];

export interface VoteValues extends OptionValues {
  system: SystemOrElection;
  secret: boolean;
  /** Whether an election offers "No"; null to decide by the number of candidates. */
  offersNo: boolean | null;
}

export const systemOf = ({ system }: VoteValues): System => (system === "election" ? "approval" : system);

export const isSecret = (values: VoteValues): boolean => values.secret && canBeSecret(systemOf(values));

export function voteValuesOf(vote: Pick<Schemas["Proposal"], "system" | "choices" | "rules" | "body">): VoteValues {
  const { system, choices, rules, body } = vote;
  const { method = {}, approval, ties, secret } = rules ?? {};
  const elects = isElection(system, { method });
  const switches = {
    majority: approval !== undefined,
    none: method.none,
    shuffled: method.shuffled,
    runoff: ties === "RUNOFF",
    "second-round": approval === undefined || method.secondRound,
  };
  const no = elects ? noneOption(rules ?? {}, choices.length) : null;
  const names = choices.filter((_, i) => i + 1 !== no);
  const isUncontested = names.length <= Number(method.seats);
  return {
    system: elects ? "election" : (system as System),
    secret: secret !== undefined,
    choices: hasOptions(system) ? names : ["", ""],
    offersNo: elects && (no !== null) !== isUncontested ? no !== null : null,
    profiles: elects ? splitProfiles(body, names).profiles : [],
    costs: method.costs ?? [],
    budget: method.budget ?? "",
    seats: method.seats ?? "1",
    most: (elects && method.mostApprovals !== method.seats && method.mostApprovals) || "",
    switches: elects ? Object.entries(switches).flatMap(([name, isOn]) => (isOn ? [name] : [])) : USUAL_SWITCHES,
  };
}

/** Whether the ballot offers "No". Uncontested elections do by default, or one vote would elect a candidate. */
export function offersNo(values: VoteValues): boolean {
  const standing = filledRows(values).choices.length;
  return values.system === "election" && (values.offersNo ?? (standing > 0 && standing <= Number(values.seats)));
}

export function choicesOf(values: VoteValues): string[] {
  const { choices } = filledRows(values);
  return offersNo(values)
    ? [...choices, text(choices.length === 1 ? "election.no.one" : "election.no.several")]
    : choices;
}

export function validateVote(values: VoteValues): (FieldProblem | null)[] {
  // In a score vote, each option uses 11 answers, one for each score from 0 to 10.
  const maxOptions = Math.floor(MAX_SECRET_ANSWERS / (values.system === "score" ? 11 : 1));
  const isTooLarge = isSecret(values) && choicesOf(values).length > maxOptions;
  const tooLarge = errorIf(isTooLarge, "secret", text("flaw.secret", { most: maxOptions }));
  return hasOptions(values.system) ? [...validateOptions(values.system, values), tooLarge] : [];
}

/** Adds the voting system's parameters from the form, such as seats or budget, to the rules. */
export function withMethod(kept: Rules, values: VoteValues): Rules {
  const { system, budget, seats, most, switches } = values;
  const { choices, costs } = filledRows(values);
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
      const { approval = MAJORITY, ties = "STATUS_QUO", defaultOption: _, ...rest } = kept;
      return {
        ...rest,
        method: {
          seats,
          ...(most && { mostApprovals: most }),
          none: switches.includes("none"),
          shuffled: switches.includes("shuffled"),
          ...(switches.includes("majority") && { secondRound: switches.includes("second-round") }),
        },
        ...(offersNo(values) && { defaultOption: {} }),
        ...(switches.includes("majority") && { approval }),
        ties: switches.includes("runoff") ? "RUNOFF" : ties === "RUNOFF" ? "STATUS_QUO" : ties,
      };
    }
    default:
      return kept;
  }
}
