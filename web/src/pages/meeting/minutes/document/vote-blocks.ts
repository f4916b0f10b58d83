// Describes one vote: how it was held, who was excluded, its numbers, and the chair's declaration.
import type { Schemas } from "../../../../api/types";
import { isElection } from "../../../../count/model";
import { Ratio } from "../../../../count/ratio";
import { messages } from "../../../../i18n/messages";
import { formatList, formatNumber } from "../../../../i18n/numbers";
import { formatWeight, unitWeight } from "../../../../i18n/weights";
import { formatScore, formatVotes } from "../../../../results/format";
import { summarizeResult } from "../../../../results/result-summary";
import { modelOfResult, type TallyViewModel } from "../../../../results/view-model";
import { type Block, paragraphs, tables } from "../../../minutes/blocks";
import { votingMethodsOf } from "../../../minutes/meeting-facts";
import type { DecidedVote } from "../../../minutes/minutes-document";
import { resultTables } from "../../../minutes/result-tables";
import { itemNumberOf } from "../../core/subject/subjects";
import type { Item } from "../../core/types";
import { proposedDeclaration } from "../declaration";
import type { LabelledVote } from "../vote-labels";
import { periodsOf, startOf, stopOf } from "./periods";
import { heldAt, isDecisive, joinSentences, type MeetingRecords, timeFormatterOf } from "./records";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

type Vote = Schemas["MeetingVote"];

/** The minutes of one vote. A canceled, empty or repeated vote gets only one line. */
export function voteBlocks(item: Item, labelled: LabelledVote, records: MeetingRecords): Block[] {
  const { vote, isRepeated } = labelled;
  const decided = records.votes.get(vote.proposalId);
  const time = timeFormatterOf(records)(heldAt(vote));
  const chairDeclaration = vote.declaration && text("declared", { declaration: vote.declaration });
  if (vote.outcome === "CANCELED") {
    const reason = vote.cancelReason && text("reason", { reason: vote.cancelReason.replace(/\s+/g, " ") });
    return [...paragraphs(joinSentences(text("canceled", { time }), reason)), ...paragraphs(chairDeclaration)];
  }
  if (!decided || !isDecisive(decided)) {
    return paragraphs(
      joinSentences(text(decided || vote.noBallots ? "no-ballots" : "undecided", { time }), chairDeclaration),
    );
  }
  const { proposal } = decided;
  const { result, decidedBy } = decided.result;
  const model = modelOfResult(result, proposal.rules ?? {}, proposal);
  const { headline, why } = summarizeResult(result, decidedBy, model);
  if (isRepeated) {
    return paragraphs(
      joinSentences(text("repeated", { time, headline }), !result.sealed && scoresOf(model), chairDeclaration),
    );
  }
  const isMotion = result.system === "basic" || result.system === "optimistic";
  const isPlain = isMotion && !result.sealed && ["APPROVAL", "NO_SUPPORT"].includes(decidedBy);
  const winners = result.winners.map((choice) => result.scores[choice - 1]?.label ?? "");
  const proposed = proposedDeclaration(item, { ...labelled, vote: { ...vote, outcome: result.outcome, winners } });
  const number = itemNumberOf(records.meeting, item);
  return [
    ...paragraphs(vote.kind === "SECOND_ROUND" ? text("vote.round-on", { number }) : "", "SUBHEADING"),
    ...paragraphs(joinSentences(procedure(decided, vote, time), majority(decided))),
    ...paragraphs(exclusions(vote, decided, records)),
    ...(isMotion ? [] : resultTables(result, model).flatMap(tables)),
    ...paragraphs(
      joinSentences(
        turnout(decided, isPlain && vote.excluded.length === 0),
        isMotion && !result.sealed && scoresOf(model),
        // State the result if the chair wrote a custom declaration, which might omit it.
        (chairDeclaration || result.outcome === "NO_QUORUM" || result.outcome === "TIED") &&
          text("result", { headline }),
        !isPlain && why,
      ),
    ),
    ...paragraphs(chairDeclaration || text("declared", { declaration: proposed }), "EMPHASIS"),
  ];
}

function scoresOf({ system, scores, scoreScale }: TallyViewModel): string {
  const hasPoints = ["score", "borda", "copeland", "schulze", "quadratic"].includes(system);
  const format = (value: Ratio) => (hasPoints ? formatScore(value, scoreScale, 3) : formatVotes(value, scoreScale));
  return joinSentences(...scores.map(({ label, value }) => text("named", { name: label, value: format(value) })));
}

function procedure({ proposal, result }: DecidedVote, vote: Vote, time: string): string {
  return joinSentences(
    text(proposal.rules?.secret ? "held.secret" : "held.open", { ways: formatList(votingMethodsOf(proposal, result)) }),
    vote.heldAt && text("held.afterwards", { time }),
    proposal.rules?.oneMemberOneVote && text("held.by-heads"),
  );
}

/** The turnout sentence. `isBrief` omits the weight cast, for results whose numbers add up to it. */
function turnout({ proposal, result: { result } }: DecidedVote, isBrief: boolean): string {
  const present = proposal.meeting?.form === "POSTAL" ? undefined : result.eligible.present;
  const { voters, weight } = present ?? result.eligible;
  return text(present ? (isBrief ? "held.present" : "held.turnout") : "held.turnout.postal", {
    members: formatNumber(voters),
    cast: formatScore(Ratio.parse(result.cast.weight), proposal, 3),
    all: formatVotes(Ratio.parse(weight), proposal),
  });
}

function majority({ proposal: { system, rules } }: DecidedVote): string {
  const rule = rules?.approval;
  if (rules?.survey || system === "optimistic") {
    return "";
  }
  if (!rule) {
    return system === "basic" ? text("needed.simple") : isElection(system, rules ?? {}) ? text("needed.most") : "";
  }
  const { base, comparison, numerator, denominator } = rule;
  const hasShare = (top: bigint, bottom: bigint) => BigInt(numerator) * bottom === BigInt(denominator) * top;
  if (system === "basic" && base === "FOR_AGAINST" && comparison === "GT" && hasShare(1n, 2n)) {
    return text("needed.simple");
  }
  const named = hasShare(1n, 2n)
    ? "half"
    : hasShare(2n, 3n)
      ? "two-thirds"
      : hasShare(3n, 4n)
        ? "three-quarters"
        : null;
  const share = named ? text(`share.${named}`) : `${formatNumber(numerator)}/${formatNumber(denominator)}`;
  return text(`needed.${comparison}`, { share, base: text(`base.${base}`) });
}

/** Names the excluded members, and the proxies that did not count because the holder was excluded or absent. */
function exclusions(vote: Vote, { proposal, result: { result } }: DecidedVote, records: MeetingRecords): string {
  const { journal, record, nameOf, withWeights } = records;
  const start = Date.parse(vote.heldAt ?? result.startsAt);
  const end = Date.parse(vote.heldAt ?? result.endsAt);
  const periods = [...periodsOf(journal).values()].flat().filter((one) => stopOf(one) > start);
  const presentIds = new Set(
    periods.filter((one) => one.from.kind === "IN" && startOf(one) <= end).map(({ from }) => from.memberId),
  );
  const weightOf = (id: string) => record.attendees.find(({ memberId }) => memberId === id)?.weight;
  const giverOf = (id: string, weight = weightOf(id)) =>
    withWeights && weight && !proposal.rules?.oneMemberOneVote && BigInt(weight) !== unitWeight(record)
      ? `${nameOf(id)} (${formatWeight(weight, record)})`
      : nameOf(id);
  const proxies = periods
    .filter((one) => one.from.kind === "PROXY" && startOf(one) <= start)
    .map(({ from }) => from)
    .filter(({ memberId }) => !presentIds.has(memberId) && !vote.excluded.includes(memberId));
  const lapsed = (why: "excluded" | "absent", applies: (holder: string) => boolean) => {
    const givers = proxies.filter(({ holderId }) => applies(holderId ?? "")).map(({ memberId }) => giverOf(memberId));
    return givers.length > 0 && text(`lapsed.${why}`, { names: formatList(givers) });
  };
  const isExcluded = (id: string) => vote.excluded.includes(id);
  return joinSentences(
    vote.excluded.length > 0 && text("excluded", { names: formatList(vote.excluded.map(nameOf)) }),
    lapsed("excluded", isExcluded),
    proposal.meeting?.form !== "POSTAL" && lapsed("absent", (holder) => !isExcluded(holder) && !presentIds.has(holder)),
  );
}
