// Builds the minutes of decided votes in the reader's language, reusing the wording of the pages.

import type { Schemas } from "../../api/types";
import { type Checkpoint, formatFingerprint } from "../../audit/log/note";
import type { Statement } from "../../audit/statement/statement";
import { splitProfiles } from "../../ballots/candidates";
import { fileKeyOf } from "../../components/file/file-key";
import { fillsSeats } from "../../count/model";
import { intlFormatter } from "../../i18n/intl-cache";
import { language } from "../../i18n/language";
import { messages } from "../../i18n/messages";
import { formatList, formatNumber } from "../../i18n/numbers";
import { formatAmount, unitWeight } from "../../i18n/weights";
import { formatScore } from "../../results/format";
import { summarizeResult } from "../../results/result-summary";
import { isThresholdSet } from "../../results/threshold-list";
import { modelOfResult, type ThresholdStatus } from "../../results/view-model";
import { votingSentences } from "../../rules/voting-sentences";
import { timelineOf } from "../proposal/timeline";
import type { DiffPiece } from "../proposal/versions/diff";
import { attendanceSection } from "./attendance";
import { type Block, keepTogether, MAX_ROWS_ON_A_PAGE, paragraphs, splitLongCells, tables } from "./blocks";
import { meetingFacts } from "./meeting-facts";
import type { Participant } from "./participants";
import { resultTables } from "./result-tables";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");
const steps = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

export interface DecidedVote {
  proposal: Schemas["Proposal"];
  result: Schemas["ResultView"];
  /** The trustees of a secret vote; empty if only the server held the key. */
  trustees?: readonly { name: string; hasOpened: boolean }[];
  /** Null if there are too many to name. */
  participants?: readonly Participant[] | null;
  /** In a token vote, the chain's block whose balances set the weights. */
  block?: { number: number | string; hash: string } | null | undefined;
  /** The names of tellers and excluded members, by id. */
  names?: ReadonlyMap<string, string>;
  /** The verifier's statement from the finished meeting's archive; null if the archive fails verification. */
  statement?: Statement | null | undefined;
}

/** Details that the user enters. A missing value is printed as a blank line to fill in by hand. */
export interface MinutesDetails {
  place?: string;
  chair?: string;
  secretary?: string;
}

export interface MinutesContext extends MinutesDetails {
  spaceName: string;
  zone: string;
  /** The platform's base URL. */
  origin: string;
  checkpoint: Checkpoint;
  /** The fingerprint of the key that signed the checkpoint. */
  logKey: string | null;
  now: Date;
  /** Injected, so that the Markdown parser stays in its own chunk. */
  textBlocks(markdown: string): Block[];
  diffTexts(before: string, after: string): DiffPiece[];
  /** Builds the section on who must be trusted for a result. Injected, because it shares chunks with the verifier. */
  trust(vote: DecidedVote): Block[];
}

export function minutesDocument(votes: readonly DecidedVote[], context: MinutesContext): Schemas["PdfDocument"] {
  const { place = "", chair = "", secretary = "" } = context;
  // Weights and proxies, even those of another vote, can reveal secret ballots when combined with the totals.
  const namesOnly = votes.some(isSecretAndWeighted);
  const numbers = formatList(votes.map(({ proposal }) => formatNumber(proposal.number)));
  return {
    title: text(votes.some(({ proposal }) => proposal.meeting?.rehearsal) ? "document.rehearsal" : "document", {
      space: context.spaceName,
    }),
    language: language(),
    blocks: [
      {
        type: "FACTS",
        rows: [
          [text("made"), formatExact(context.now, context.zone)],
          [text("place"), place],
          [text("sign.chair"), chair],
          [text("sign.secretary"), secretary],
        ],
      },
      ...votes.flatMap((vote) => [
        ...questionSection(vote, context),
        ...procedureSection(vote, context),
        ...attendanceSection(
          vote.proposal,
          vote.result.result,
          vote.participants === undefined ? [] : vote.participants,
          namesOnly || Boolean(vote.proposal.rules?.secret),
        ),
        ...context.trust(vote),
        ...outcomeSection(vote),
        ...proofSection(hashesOf(vote), `/p/${vote.proposal.id}/check`, context),
      ]),
      // The signatures share their page with the last result.
      { type: "PARAGRAPH", text: text("sign.for", { numbers }), keepWithPrevious: true },
      signatures(chair, secretary),
    ],
  };
}

export function signatures(chair: string, secretary: string): Block {
  return {
    type: "SIGNATURES",
    rows: [[text("sign.date")], [text("sign.chair"), chair], [text("sign.secretary"), secretary]],
    keepWithPrevious: true,
  };
}

function isSecretAndWeighted({ proposal, result: { result } }: DecidedVote): boolean {
  return (
    Boolean(proposal.rules?.secret) && BigInt(result.cast.weight) !== BigInt(result.cast.ballots) * unitWeight(proposal)
  );
}

function questionSection({ proposal }: DecidedVote, context: MinutesContext): Block[] {
  const { number, title } = proposal;
  return [{ type: "SECTION", text: text("question", { number, title }) }, ...wording(proposal, context)];
}

/** The blocks for a proposal's text and, in an election, its candidates' profiles. */
function wording(
  { body, choices, rules }: Pick<Schemas["Proposal"], "body" | "choices" | "rules">,
  { textBlocks }: MinutesContext,
): Block[] {
  const isElection = fillsSeats(rules ?? {});
  const { intro, profiles } = isElection ? splitProfiles(body, choices) : { intro: body, profiles: [] };
  const candidates = profiles.flatMap(({ photo, statement }, i) => {
    const picture = fileKeyOf(`/images/${photo}`);
    return picture || statement
      ? keepTogether([
          { type: "PROFILE", text: choices[i] ?? "", ...(picture ? { picture } : {}) },
          ...textBlocks(statement),
        ])
      : [];
  });
  return [...withHeading(text("text"), textBlocks(intro)), ...withHeading(text("candidates"), candidates)];
}

export function withHeading(heading: string, blocks: readonly Block[]): Block[] {
  return blocks.length === 0 ? [] : [{ type: "HEADING", text: heading }, ...blocks];
}

function outcomeSection({ proposal, result: { result, decidedBy } }: DecidedVote): Block[] {
  const heading = text("result", { number: proposal.number });
  const model = modelOfResult(result, proposal.rules ?? {}, proposal);
  const { headline, why } = summarizeResult(result, decidedBy, model);
  const numbers = resultTables(result, model).flatMap(tables);
  // Omit the majority for elections (it applies per candidate), for sealed results, and if no votes were cast.
  const thresholds = model.thresholds.filter(
    (one) =>
      isThresholdSet(one) &&
      (one.name === "quorum" ||
        !(result.election || result.sealed || one.boundary.numerator + one.measured.numerator === 0n)),
  );
  const isTieRepeated = proposal.runoffProposalId && !result.election?.secondRound;
  const verdict: Block[] = [
    ...(thresholds.length > 0 ? [{ type: "FACTS" as const, rows: thresholds.map(thresholdRow) }] : []),
    ...paragraphs(headline, "EMPHASIS"),
    ...paragraphs(isTieRepeated ? `${why} ${steps("runoff.follows")}` : why),
  ];
  const blocks = withHeading(heading, [...numbers, ...keepTogether(verdict)]);
  return numbers.flatMap(({ rows }) => rows).length <= MAX_ROWS_ON_A_PAGE ? keepTogether(blocks) : blocks;
}

function thresholdRow({ name, base, measured, needed, comparison, holds, scale }: ThresholdStatus): string[] {
  const countsPeople = base === "TURNOUT" || base === "PRESENT_OR_REPRESENTED" || base === "PRESENT";
  return [
    text(`threshold.${base === "AGAINST" ? "objection" : countsPeople ? "members" : name}`),
    text(holds ? "reached" : "missed", {
      measured: formatScore(measured, scale),
      needed: text(`needed.${comparison}`, { amount: formatAmount(needed, scale) }),
    }),
  ];
}

export function secrecyRows({ proposal, result: { result, paper }, trustees = [] }: DecidedVote): string[][] {
  if (proposal.rules?.secret && paper?.ballots === Number(result.cast.ballots)) {
    return [[text("secret"), text("way.PAPER")]];
  }
  const isOpened = !result.sealed && result.cast.ballots !== "0";
  return proposal.rules?.secret
    ? [
        [text("secret"), text(isOpened ? "secret.how" : "secret.sealed")],
        ...keyHolders(trustees).slice(0, isOpened ? 2 : 1),
      ]
    : [];
}

function keyHolders(trustees: NonNullable<DecidedVote["trustees"]>): string[][] {
  const names = (some: typeof trustees) => formatList(some.map(({ name }) => name));
  return trustees.length === 0
    ? [[text("key"), text("key.server")]]
    : [
        [text("key"), text("key.trustees", { names: names(trustees) })],
        [text("key.opened"), names(trustees.filter(({ hasOpened }) => hasOpened))],
      ];
}

export function rulesOf({ proposal }: DecidedVote): string[] {
  return votingSentences(proposal.rules ?? {}, proposal.system, proposal, { forMinutes: true });
}

export function ruleList(heading: string, sentences: readonly string[]): Block[] {
  return withHeading(heading, sentences.length > 0 ? [{ type: "LIST", rows: sentences.map((one) => [one]) }] : []);
}

function procedureSection(vote: DecidedVote, { zone, now }: MinutesContext): Block[] {
  const { proposal, result } = vote;
  const times = timelineOf({ ...proposal, endsAt: result.result.endsAt }, now)
    .filter(({ phase }) => phase === "done")
    .map(({ name, at }) => [steps(`step.${name}`), at] as const);
  const all = [...times, [text("certified"), result.certifiedAt] as const];
  all.sort(([, one], [, other]) => Date.parse(one) - Date.parse(other));
  return [
    ...ruleList(text("rules"), rulesOf(vote)),
    ...keepTogether([
      { type: "HEADING", text: text("times") },
      {
        type: "FACTS",
        rows: splitLongCells([
          ...all.map(([name, at]) => [name, formatExact(new Date(at), zone)]),
          ...meetingFacts(proposal, result, vote.names),
          ...secrecyRows(vote),
        ]),
      },
    ]),
  ];
}

function hashesOf({ proposal, result, block }: DecidedVote): string[][] {
  return [
    [text("hash.rules"), proposal.rulesHash],
    ...(block ? [[text("hash.block", { number: `${block.number}` }), block.hash]] : []),
    [text("hash.electorate"), result.result.electorateRoot],
    [text("hash.result"), result.resultHash],
  ].filter((row): row is string[] => row[1] != null);
}

/** Hashes, the checkpoint of the log, and a QR code for the page at `path` that checks them. */
export function proofSection(own: string[][], path: string, { origin, checkpoint, logKey }: MinutesContext): Block[] {
  const hashes = [
    ...own,
    [text("log.origin"), checkpoint.origin],
    [text("log.key"), logKey && formatFingerprint(logKey)],
    [text("log.size"), String(checkpoint.size)],
    [text("log.root"), checkpoint.root],
  ];
  return [
    { type: "HEADING", text: text("proof"), keepWithPrevious: true },
    { type: "HASHES", rows: hashes.filter((row): row is string[] => row[1] != null), keepWithPrevious: true },
    { type: "QR_CODE", rows: [[origin + path, text("scan")]], keepWithPrevious: true },
  ];
}

function formatExact(at: Date, timeZone: string): string {
  return intlFormatter("DateTimeFormat", { dateStyle: "long", timeStyle: "long", timeZone }).format(at);
}
