// Converts between a proposal and the values of the form that writes it.

import type { Schemas } from "../../../api/types";
import { joinProfiles, splitProfiles } from "../../../ballots/candidates";
import { localZone } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { Rules } from "../draft-rules";
import { hasOptions, rulesForSystem, withSecrecy } from "../draft-rules";
import { defaultDuration, endAfter, readDuration } from "../time/duration";
import { toZonedInput } from "../time/time-zone";
import type { VotingTimes } from "../time/times";
import { timesOf, validateTimes, votingPeriodOf } from "../time/times";
import { TEXT_LIMITS, validateLength } from "../validation";
import type { SystemOrElection } from "../vote/option-values";
import { filledRows } from "../vote/option-values";
import type { VoteValues } from "../vote/vote-values";
import { choicesOf, isSecret, systemOf, validateVote, voteValuesOf, withMethod } from "../vote/vote-values";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

type Settings = Schemas["SpaceSettings"];
export type DraftContent = Omit<Schemas["DraftRequest"], "spaceId">;

/** The values that a standalone vote and a meeting's agenda item share. */
export interface MotionValues extends VoteValues {
  title: string;
  /** Without the candidates' profiles. */
  body: string;
  /** The author's overrides. Secrecy and the method come from the other values. */
  rules: Rules;
}

export interface MotionFieldsProps {
  /** The prefix of the field names, for forms that have several votes. */
  path?: string;
  values: MotionValues;
  settings: Settings;
  change(changed: Partial<MotionValues>): void;
}

export interface DraftValues extends MotionValues, VotingTimes {
  /** Comma-separated, as typed: "garden, money". */
  labels: string;
  actions: Schemas["Action"][];
  timelock: Schemas["TimelockWish"];
}

export interface DraftFieldsProps {
  values: DraftValues;
  settings: Settings;
  change(changed: Partial<DraftValues>): void;
}

export const zoneOf = (settings: Settings): string => settings.voting?.timeZone ?? localZone();

export function emptyValues(settings: Settings): DraftValues {
  const length = defaultDuration(settings);
  return {
    ...voteValuesOf({ system: "basic", choices: [], rules: null, body: "" }),
    title: "",
    body: "",
    labels: "",
    rules: {},
    actions: [],
    timelock: null,
    start: "",
    length,
    end: toZonedInput(endAfter(length, new Date()), zoneOf(settings)),
  };
}

export function motionValuesOf(
  motion: Pick<Schemas["Proposal"], "title" | "body" | "system" | "choices" | "rules">,
  settings: Settings,
): MotionValues {
  const { title, body, choices, rules } = motion;
  const vote = voteValuesOf(motion);
  return {
    ...vote,
    title,
    body: vote.system === "election" ? splitProfiles(body, choices).intro : body,
    rules: {
      ...withSecrecy(rules ?? {}, false, settings),
      ...(rules?.leastBallots && { leastBallots: rules.leastBallots }),
    },
  };
}

export function draftValuesOf(proposal: Schemas["Proposal"], settings: Settings): DraftValues {
  const { labels, actions, timelock } = proposal;
  const { delaySeconds, predecessorId } = timelock ?? {};
  return {
    ...motionValuesOf(proposal, settings),
    ...timesOf(proposal, readDuration(proposal), zoneOf(settings)),
    labels: labels.join(", "),
    actions,
    timelock: timelock && { ...(delaySeconds != null && { delaySeconds }), ...(predecessorId && { predecessorId }) },
  };
}

/** Switches the values to another kind of vote. An election defaults to secret and gets a default title. */
export function withKind<T extends MotionValues>(values: T, system: SystemOrElection, settings: Settings): T {
  const elects = system === "election";
  const next = { ...values, system };
  const isUntitled = ["", text("board.title")].includes(values.title);
  return {
    ...next,
    ...(isUntitled && { title: elects ? text("board.title") : "" }),
    secret: elects || (values.secret && values.system !== "election"),
    choices: values.choices.length < 2 ? [...values.choices, ""] : values.choices,
    rules: rulesForSystem(systemOf(next), values.rules, settings),
  };
}

export function ownRulesOf(values: MotionValues, settings: Settings): Rules {
  return withSecrecy(withMethod(values.rules, values), isSecret(values), settings);
}

function bodyOf(values: MotionValues): string {
  const { choices, profiles } = filledRows(values);
  return (values.system === "election" ? joinProfiles(values.body, choices, profiles) : values.body).trim();
}

export function motionOf(values: MotionValues, settings: Settings) {
  const rules = ownRulesOf(values, settings);
  return {
    title: values.title.trim(),
    body: bodyOf(values),
    system: systemOf(values),
    ...(hasOptions(values.system) && { choices: choicesOf(values) }),
    ...(Object.keys(rules).length > 0 && { rules }),
  };
}

/** Builds the request body from values that have passed validation. */
export function draftContentOf(values: DraftValues, settings: Settings): DraftContent {
  const { labels, actions, timelock } = values;
  return {
    ...motionOf(values, settings),
    labels: parseLabels(labels),
    ...votingPeriodOf(values, zoneOf(settings)),
    // A timelock without actions would be refused.
    ...(actions.length > 0 && { actions, ...(timelock && { timelock }) }),
  };
}

export function validateMotion(values: MotionValues) {
  const body = bodyOf(values);
  return [body === "" ? null : validateLength("body", body, TEXT_LIMITS.body), ...validateVote(values)];
}

export function validateDraft(values: DraftValues, settings: Settings) {
  return [
    validateLength("title", values.title, TEXT_LIMITS.title),
    ...validateMotion(values),
    validateTimes(values, zoneOf(settings)),
  ].filter((error) => error !== null);
}

/** Splits "Garden, money" into at most ten lower-case labels. It also accepts Arabic and CJK commas. */
export function parseLabels(typed: string): string[] {
  const labels = typed.split(/[,،、;]/).map((label) => label.trim().toLowerCase());
  return [...new Set(labels.filter((label) => label !== ""))].slice(0, 10);
}
