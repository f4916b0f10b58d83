// The annex of the minutes: proof of notice, voting rules, what a verifier cannot check in each vote, and hashes.
import { messages } from "../../../../i18n/messages";
import { formatList } from "../../../../i18n/numbers";
import { type Block, keepTogether, paragraphs, splitLongCells } from "../../../minutes/blocks";
import { meetingFacts } from "../../../minutes/meeting-facts";
import { proofSection, ruleList, rulesOf, secrecyRows, withHeading } from "../../../minutes/minutes-document";
import { titleOf } from "../vote-labels";
import {
  type CountedVote,
  countedVotes,
  formatMoment,
  heldAt,
  isDecisive,
  joinSentences,
  type MeetingRecords,
  timeFormatterOf,
} from "./records";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");
const shared = messages<typeof import("../../../../i18n/minutes.en.json")>("minutes");

const named = (name: string, value: string) => text("named", { name, value: value.replace(/\.$/, "") });

export function annexBlocks(records: MeetingRecords): Block[] {
  const counted = countedVotes(records).filter(({ decided }) => isDecisive(decided));
  const blocks = [
    ...keepTogether(withHeading(text("notice"), proofOfNotice(records))),
    ...hashSection(records),
    ...ruleList(shared("rules"), rules(counted)),
    ...withHeading(text("annex.votes"), [
      ...paragraphs(records.lacksArchive && counted.length > 0 ? text("annex.no-archive") : ""),
      ...counted.flatMap((vote) => voteDetails(vote, records)),
    ]),
  ].map((block) => ({ ...block, small: true }));
  return blocks.length === 0
    ? []
    : [
        { type: "SECTION", text: text("annex") },
        ...blocks.map((one, i) => (i === 0 ? { ...one, keepWithPrevious: true } : one)),
      ];
}

function proofOfNotice({ delivery, codes, context: { zone } }: MeetingRecords): Block[] {
  if (!delivery) {
    return [];
  }
  const { sent, recipients, lastSentAt } = delivery;
  return [
    ...paragraphs(
      joinSentences(
        text("notice.mailed", { number: sent, all: recipients }),
        lastSentAt && text("notice.last", { time: formatMoment(lastSentAt, zone) }),
        codes.members > 0 && text("notice.codes", { ...codes }),
      ),
    ),
    // An empty value becomes a line to write on.
    ...(recipients > sent
      ? [{ type: "FACTS" as const, rows: [[text("notice.posted", { number: recipients - sent }), ""]] }]
      : []),
  ];
}

/** Lists each rule once, prefixed by the items to which it applies. */
function rules(votes: readonly CountedVote[]): string[] {
  const own = votes.map(({ decided }) => rulesOf(decided));
  const groups = new Map<string, string[]>();
  for (const rule of new Set(own.flat())) {
    const votesWithRule = votes.filter((_, i) => own[i]?.includes(rule));
    const scope = votesWithRule.length === votes.length ? text("rules.all") : scopeOf(votesWithRule, votes);
    groups.set(scope, [...(groups.get(scope) ?? []), rule]);
  }
  const lines = [...groups].sort(
    ([one], [other]) => Number(other === text("rules.all")) - Number(one === text("rules.all")),
  );
  return lines.flatMap(([scope, all]) => splitLongCells([[named(scope, all.join(" "))]]).flat());
}

/** Names the votes in `having`. Uses only the item's number if all of that item's votes are included. */
function scopeOf(having: readonly CountedVote[], all: readonly CountedVote[]): string {
  const names = having.map(({ item, number, label }) =>
    all.every((other) => other.item !== item || having.includes(other)) ? number : `${number} (${label})`,
  );
  return text("rules.of", { numbers: formatList([...new Set(names)]) });
}

/** The details of one vote. Same rows as in a standalone vote's minutes, but as a list to save space. */
function voteDetails({ item, vote, label, isRepeated, decided }: CountedVote, records: MeetingRecords): Block[] {
  const { proposal, result, names } = decided;
  const inWords = (rows: readonly string[][]) =>
    rows.map(([name = "", value = ""]) => (name && value ? named(name, value) : name + value));
  const trust = records.lacksArchive ? [] : records.context.trust(decided).filter(({ type }) => type !== "HEADING");
  const statement = inWords(trust.flatMap(({ rows }) => rows ?? []));
  // The verifier's statement already covers the tellers' count.
  const facts = meetingFacts(proposal, result, names, !isRepeated).filter(
    ([name]) => statement.length === 0 || name !== shared("paper"),
  );
  const remarks = joinSentences(
    ...inWords([...facts, ...secrecyRows(decided)]),
    ...trust.map(({ text: words }) => words),
    !vote.declaration && !isRepeated && text("annex.proposed"),
  );
  // The hash of a result covers the hashes of the rules and of the voters.
  const lines = [...statement, remarks, `${shared("hash.result")}: ${result.resultHash}`];
  return keepTogether([
    ...paragraphs(
      [titleOf(records.meeting, item), label, timeFormatterOf(records)(heldAt(vote))].join(" · "),
      "SUBHEADING",
    ),
    { type: "LIST", rows: splitLongCells(lines.filter(Boolean).map((line) => [line])) },
  ]);
}

/** The hashes and the link to verify them. Empty for drafts and rehearsals, which have no archive. */
function hashSection({ meeting: { id, origin }, record: { minutes }, context }: MeetingRecords): Block[] {
  if (!minutes || origin?.kind === "REHEARSAL") {
    return [];
  }
  const hashes = [
    [text("finished.at"), formatMoment(minutes.finishedAt, context.zone)],
    [shared("made"), formatMoment(context.now.toISOString(), context.zone)],
    [text("hash.journal"), minutes.journalHash],
    [text("hash.notes"), minutes.notesHash],
    [text("hash.record"), minutes.recordHash],
  ];
  return proofSection(hashes, `/verify?meeting=${id}`, context).map((block, i) => ({
    ...block,
    keepWithPrevious: i > 0,
  }));
}
