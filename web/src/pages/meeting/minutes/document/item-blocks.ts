// The minutes of one item: its wording and documents, its amendments, and each vote with its question.
import { splitProfiles } from "../../../../ballots/candidates";
import { fillsSeats } from "../../../../count/model";
import { messages } from "../../../../i18n/messages";
import { formatList } from "../../../../i18n/numbers";
import { type Block, keepTogether, paragraphs } from "../../../minutes/blocks";
import { baseTextOf, hasOwnOptions, itemNumberOf } from "../../core/subject/subjects";
import type { Amendment, Item } from "../../core/types";
import { labelledVotes, titleOf } from "../vote-labels";
import { describeChanges } from "./changes";
import { isDecisive, joinSentences, type MeetingRecords } from "./records";
import { voteBlocks } from "./vote-blocks";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");
const shared = messages<typeof import("../../../../i18n/minutes.en.json")>("minutes");

/** A link to an uploaded document, with its name. */
const DOCUMENT = /\[((?:\\.|[^\\\]]){1,600})\]\(\/files\/[^)]*\)/g;

/** Keeping more lines together would leave much of the page before them empty. */
const MAX_LINES_TOGETHER = 20;
const LETTERS_PER_LINE = 100;
const LINES_OF_A_PICTURE = 20;

export function itemBlocks(item: Item, records: MeetingRecords): Block[] {
  const { meeting, votes } = records;
  const { original, amendments } = item;
  const number = itemNumberOf(meeting, item);
  const own = labelledVotes(item).filter(({ amendment }) => amendment === null);
  const hasTable = own.some(({ vote }) => {
    const decided = votes.get(vote.proposalId);
    return decided && isDecisive(decided);
  });
  const results = [
    ...own.map((vote) => voteBlocks(item, vote, records)),
    ...(own.length === 0 && (item.voting || !item.note)
      ? [paragraphs(text(item.voting ? "not-voted" : "no-vote"))]
      : []),
  ];
  const question: Block[] = [
    { type: "HEADING", text: titleOf(meeting, item) + (item.inNotice ? "" : ` (${shared("not-in-notice")})`) },
    ...wording(item, original ?? item.text, records, !hasTable || original !== null),
    ...paragraphs(item.note),
  ];
  const subheading = (words: string) => paragraphs(words, "SUBHEADING");
  if (amendments.length === 0) {
    return keepWithResults(question, results, subheading(text("vote.on", { number })));
  }
  const last = original
    ? [...subheading(text("text.amended", { number })), ...wording(item, item.text, records, !hasTable)]
    : subheading(text("text.unchanged", { number }));
  return [
    ...keepWithResults(question, [], []),
    ...amendments.flatMap((amendment, i) => amendmentBlocks(item, amendment, i + 1, records)),
    ...keepWithResults(last, results, subheading(text("vote.on", { number }))),
  ];
}

/** An item's text, options and documents. Candidates' photos and statements are left out. */
function wording(
  item: Item,
  { body, choices }: Item["text"],
  { context }: MeetingRecords,
  withOptions: boolean,
): Block[] {
  const isElection = fillsSeats(item.voting?.rules ?? {});
  const intro = isElection ? splitProfiles(body, choices).intro : body;
  const documents = [...intro.matchAll(DOCUMENT)].map(([, name = ""]) => name.replace(/\\(.)/g, "$1"));
  const lines = intro
    .split("\n")
    .map((line) => (/^[\s*-]+$/.test(` ${line.replace(DOCUMENT, "")}`) && line.includes("/files/") ? "" : line));
  const names = formatList(choices);
  return [
    ...context.textBlocks(lines.join("\n")),
    ...paragraphs(withOptions && hasOwnOptions(item) ? text(isElection ? "candidates" : "options", { names }) : ""),
    ...paragraphs(documents.length > 0 ? text("documents", { names: formatList([...new Set(documents)]) }) : ""),
  ];
}

function amendmentBlocks(item: Item, amendment: Amendment, number: number, records: MeetingRecords): Block[] {
  const { id, moverId, state, reason } = amendment;
  const votes = labelledVotes(item).filter((one) => one.amendment === amendment);
  const isByChair = records.meeting.steps.some(
    ({ kind, subjectId, by }) => kind === "AMENDED" && subjectId === id && by,
  );
  const fate = isByChair
    ? text("fate.unopposed")
    : state === "REFUSED" || state === "OUTDATED" || state === "WITHDRAWN"
      ? joinSentences(text(`fate.${state}`), reason && text("reason", { reason }))
      : state === "ADOPTED" || state === "REJECTED"
        ? ""
        : text("fate.open");
  const heading = paragraphs(text("amendment.by", { number, name: records.nameOf(moverId) }), "SUBHEADING");
  return keepWithResults(
    [
      ...heading,
      ...describeChanges(baseTextOf(item, amendment), amendment.text, records.context).flatMap((change) =>
        paragraphs(change),
      ),
    ],
    [...votes.map((vote) => voteBlocks(item, vote, records)), paragraphs(fate)],
    heading,
  );
}

/**
 * Keeps a question and its results on one page. If they are too long, `reminder` is printed as a heading above the
 * results, and each result is kept on one page.
 */
function keepWithResults(question: Block[], results: Block[][], reminder: Block[]): Block[] {
  const whole = (blocks: Block[]) => (linesOf(blocks) <= MAX_LINES_TOGETHER ? keepTogether(blocks) : blocks);
  const all = [...question, ...results.flat()];
  if (linesOf(all) <= MAX_LINES_TOGETHER || results.flat().length === 0) {
    return whole(all);
  }
  // The one-line entries of void votes stay on the page of the first real result.
  const lead = results.findIndex(({ length }) => length > 1) + 1 || results.length;
  const first = results.slice(0, lead).flat();
  const start =
    linesOf([...question, ...first]) <= MAX_LINES_TOGETHER
      ? keepTogether([...question, ...first])
      : [...whole(question), ...whole([...reminder, ...first])];
  return [...start, ...results.slice(lead).flatMap(whole)];
}

function linesOf(blocks: readonly Block[]): number {
  return blocks.reduce(
    (sum, { text: words = "", rows, picture }) =>
      sum + (picture ? LINES_OF_A_PICTURE : (rows?.length ?? Math.ceil((words?.length ?? 0) / LETTERS_PER_LINE))),
    0,
  );
}
