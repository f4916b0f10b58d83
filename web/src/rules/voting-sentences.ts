// Describes voting rules in plain sentences.
import { isElection } from "../count/model";
import type { Threshold } from "../count/thresholds";
import { formatDuration } from "../i18n/durations";
import { messages } from "../i18n/messages";
import { formatNumber, formatShare } from "../i18n/numbers";
import { formatWeight, unitWeight, type WeightScale } from "../i18n/weights";
import { PRESETS, type Rules } from "./presets";

const text = messages<typeof import("../i18n/rules.en.json")>("rules");

/**
 * `chosen` are the rules of a space or a proposal; defaults apply to the rest. With a `system`, the first sentence says
 * how to vote. Routes that use it must load the messages of `rules`. `forMinutes` always says how ballots are weighted,
 * and leaves out the advice on changing them.
 */
export function votingSentences(
  chosen: Rules,
  system?: string,
  ofSpace: WeightScale = {},
  { forMinutes = false } = {},
): string[] {
  // With one vote each, amounts count votes and not the unit of the space.
  const scale = chosen.oneMemberOneVote ? { weightDecimals: ofSpace.weightDecimals } : ofSpace;
  const rules = { ...presetOf(chosen, scale), ...chosen };
  const delegationTexts = delegationSentences(rules.delegation, scale);
  return [
    system && howToVote(system, rules),
    ...(rules.token ? tokenSentences(rules.token, scale) : []),
    ...(rules.survey ? [text("survey")] : needed(rules, system, scale)),
    rules.oneMemberOneVote ? text("one-vote") : forMinutes && text("by-weight"),
    rules.inviteesEligible && text("invitees"),
    !forMinutes && changeSentence(rules),
    rules.secret ? text("secret") : text(`count.${rules.visibility ?? "PUBLIC_LIVE"}`),
    rules.secret && rules.token && text("token.secret"),
    Number(rules.leastBallots) > 1 && text("least-ballots", { least: Number(rules.leastBallots) }),
    ...ending(rules.ending, scale),
    rules.paper && text("paper"),
    rules.delegation?.mostOwners && text("most-proxies", { count: Number(rules.delegation.mostOwners) }),
    // A proposal only mentions delegation if it is forbidden: once its vote is open, it is too late to delegate.
    ...(!rules.token && (system === undefined || rules.delegation?.depth === "0") ? delegationTexts : []),
  ].filter((sentence) => typeof sentence === "string" && sentence !== "") as string[];
}

/** Says whose balances count, and at which time. */
function tokenSentences(
  { chainId, contract, leadSeconds, minimum, excluded, delegation }: NonNullable<Rules["token"]>,
  scale: WeightScale,
) {
  return [
    text("token", { contract, chain: `${chainId}`, time: formatDuration(Number(leadSeconds)) }),
    BigInt(minimum) > 1n && text("token.minimum", { weight: formatWeight(minimum, scale) }),
    excluded.length > 0 && text("token.excluded", { addresses: excluded.join(", ") }),
    text(delegation === "TOKEN" ? "token.delegation" : "delegation.never"),
  ];
}

/** The preset's rules, with its quorum amount converted from whole units to the smallest unit. */
function presetOf({ preset }: Rules, scale: WeightScale): Rules {
  const rules = (preset && PRESETS[preset]) || {};
  const amount = rules.quorum?.amount;
  return rules.quorum && amount
    ? { ...rules, quorum: { ...rules.quorum, amount: `${BigInt(amount) * unitWeight(scale)}` } }
    : rules;
}

function howToVote(system: string, { method, token }: Rules): string | null {
  if (token && (system === "basic" || system === "optimistic")) {
    return text(`token.${system}`);
  }
  if (method && isElection(system, { method })) {
    const seats = Number(method.seats);
    return text("system.election.how", { seats, most: Number(method.mostApprovals ?? seats) });
  }
  return text.find(`system.${system}.how`, {
    budget: BigInt(method?.budget ?? 0),
    points: BigInt(method?.most ?? 10),
    count: Number(method?.seats ?? 1),
  });
}

/** Describes the thresholds for acceptance, and the tie rule. */
function needed(rules: Rules, system: string | undefined, scale: WeightScale) {
  return [
    system === "optimistic" && rules.quorum === undefined ? null : quorumSentence(rules.quorum, scale),
    isElection(system, rules)
      ? rules.approval && text(`each.${rules.approval.base}`, { share: sharePhrase(rules.approval) })
      : approval(rules, system),
    rules.minimumApproval && text("minimum", { much: weightPhrase(rules.minimumApproval, scale) }),
    rules.veto && text(`veto.${rules.veto.base}`, { share: sharePhrase(rules.veto) }),
    rules.approval && rules.method?.secondRound && text("second-round"),
    rules.defaultOption && text(isElection(system, rules) ? "default-option.election" : "default-option"),
    isElection(system, rules)
      ? text(`last-seat.${rules.ties === "STATUS_QUO" ? "DEFEAT" : (rules.ties ?? "DEFEAT")}`)
      : tieSentence(rules, system),
  ];
}

/** Describes the tie rule. Null for optimistic votes, which cannot tie, and for votes with several winners. */
function tieSentence({ ties = "DEFEAT", approval: needed }: Rules, system = "basic"): string | null {
  if (system === "optimistic" || system === "stv" || system === "budget") {
    return null;
  }
  // A threshold other than a simple majority also decides ties.
  if (system === "basic" && needed !== undefined && !isMajority(needed)) {
    return null;
  }
  return text(ties === "DEFEAT" && system !== "basic" ? "ties.options" : `ties.${ties}`);
}

/** How long a vote lasts. */
export function durationSentence(seconds: number | null | undefined): string {
  return seconds ? text("duration", { time: formatDuration(seconds) }) : text("duration.free");
}

/** Describes the quorum. */
export function quorumSentence(rule: Rules["quorum"], scale: WeightScale = {}): string {
  if (rule === undefined || rule.amount === "0") {
    return text("quorum.none");
  }
  return text(`quorum.${rule.base}`, { much: countsPeople(rule) ? peoplePhrase(rule) : weightPhrase(rule, scale) });
}

export function countsPeople({ base }: NonNullable<Rules["quorum"]>): boolean {
  return base === "TURNOUT" || base === "PRESENT_OR_REPRESENTED" || base === "PRESENT";
}

function approval({ approval: rule }: Rules, system = "basic"): string | null {
  if (rule === undefined) {
    // Where options compete, the one ahead wins, and no share is needed.
    return system === "basic" ? text("approval.majority") : null;
  }
  return rule.base === "FOR_AGAINST" && isMajority(rule)
    ? text("approval.majority")
    : text(`approval.${rule.base}`, { share: sharePhrase(rule) });
}

export function isMajority({ comparison, numerator, denominator }: NonNullable<Rules["approval"]>): boolean {
  return comparison === "GT" && BigInt(numerator) * 2n === BigInt(denominator);
}

function changeSentence({ changeOfVote = "UNTIL_CLOSE", finalMinutes = "0" }: Rules): string {
  return changeOfVote === "UNTIL_LAST"
    ? text("changes.UNTIL_LAST", { time: formatDuration(Number(finalMinutes) * 60) })
    : text(`changes.${changeOfVote}`);
}

function ending(rule: Rules["ending"] = {}, scale: WeightScale): (string | false | undefined)[] {
  const seconds = Number(rule.extensionSeconds ?? 0);
  return [
    seconds > 0 && text("ending.extension", { time: formatDuration(seconds) }),
    rule.superQuorum && text("ending.super", { much: weightPhrase(rule.superQuorum, scale) }),
    rule.early && text("ending.early"),
    rule.chair && text("ending.chair"),
  ];
}

/** Whether delegation is allowed, how deep, and up to which cap. */
export function delegationSentences(rule: Rules["delegation"], scale: WeightScale = {}): string[] {
  const depth = Number(rule?.depth ?? 1);
  const sentence = text(depth === 0 ? "delegation.never" : depth === 1 ? "delegation.once" : "delegation.often");
  const cap = depth > 0 ? rule?.cap : undefined;
  if (cap === undefined) {
    return [sentence];
  }
  return [sentence, text(cap.amount === undefined ? "cap.share" : "cap.amount", { most: formatThreshold(cap, scale) })];
}

/** "at least 20% of all votes" */
export function weightPhrase(rule: Threshold, scale: WeightScale): string {
  return text(`weight.${rule.amount === undefined ? "share" : "amount"}.${rule.comparison}`, {
    much: formatThreshold(rule, scale),
  });
}

/** "at least 20% of the members" */
export function peoplePhrase(rule: Threshold): string {
  return text(`people.${rule.amount === undefined ? "share" : "amount"}.${rule.comparison}`, {
    much: formatThreshold(rule),
  });
}

/** "more than 50%" */
export function sharePhrase(rule: Threshold): string {
  return text(`share.${rule.comparison}`, { much: formatThreshold(rule) });
}

/** An amount, or a share: as a fraction where percent would have to be rounded. */
function formatThreshold(
  { amount, numerator = "0", denominator = "1" }: Omit<Threshold, "comparison">,
  scale: WeightScale = {},
): string {
  if (amount !== undefined) {
    return formatWeight(amount, scale);
  }
  const isExact = (BigInt(numerator) * 1000n) % BigInt(denominator) === 0n;
  return isExact ? formatShare(numerator, denominator) : `${formatNumber(numerator)}/${formatNumber(denominator)}`;
}
