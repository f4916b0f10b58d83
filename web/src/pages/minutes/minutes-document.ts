// Words the minutes of decided votes in the reader's language, with the sentences that the pages have.

import type { Schemas } from "../../api/types";
import { type Checkpoint, formatFingerprint } from "../../audit/log/note";
import { intlFormatter } from "../../i18n/intl-cache";
import { language } from "../../i18n/language";
import { messages } from "../../i18n/messages";
import { formatList, formatNumber } from "../../i18n/numbers";
import { formatWeight } from "../../i18n/weights";
import { summarizeResult } from "../../results/result-summary";
import { describeThreshold, isAsked } from "../../results/threshold-list";
import { modelOfResult } from "../../results/view-model";
import { votingSentences } from "../../rules/voting-sentences";
import { timelineOf } from "../proposal/timeline";
import { resultTables } from "./result-tables";
import { textBlocks } from "./text-blocks";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");
const steps = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

type Block = Schemas["PdfBlock"];

export interface DecidedVote {
  proposal: Schemas["Proposal"];
  result: Schemas["ResultView"];
  /** Those of a secret vote; none if the server alone held the key. */
  trustees?: readonly { name: string; hasOpened: boolean }[];
}

export interface MinutesContext {
  spaceName: string;
  zone: string;
  /** The address of the platform. */
  origin: string;
  checkpoint: Checkpoint;
  /** The fingerprint of the key that has signed it. */
  logKey: string | null;
  now: Date;
}

export function minutesDocument(votes: readonly DecidedVote[], context: MinutesContext): Schemas["PdfDocument"] {
  return {
    title: text("document", { space: context.spaceName }),
    language: language(),
    blocks: [
      { type: "PARAGRAPH", text: text("made", { time: formatExact(context.now, context.zone) }) },
      ...votes.flatMap((vote) => [...outcome(vote), ...procedure(vote, context), ...proof(vote, context)]),
      {
        type: "PARAGRAPH",
        text: text("sign.for", { numbers: formatList(votes.map(({ proposal }) => formatNumber(proposal.number))) }),
      },
      { type: "SIGNATURES", rows: [[text("sign.date")], [text("sign.chair")], [text("sign.secretary")]] },
    ],
  };
}

function outcome({ proposal, result: { result, decidedBy }, trustees = [] }: DecidedVote): Block[] {
  const model = modelOfResult(result, proposal.rules ?? {}, proposal);
  const { headline, why } = summarizeResult(result, decidedBy, model);
  const people = (count: string, weight: string) =>
    text("people", { number: formatNumber(count), weight: formatWeight(weight, proposal) });
  const isOpened = !result.sealed && result.cast.ballots !== "0";
  const { voters, weight, represented } = result.eligible;
  const thresholds = model.thresholds.filter(isAsked).map((one) => {
    const { measured, needed, reached } = describeThreshold(one);
    return [text(`threshold.${one.name}`), `${measured} · ${needed} · ${reached}`];
  });
  return [
    { type: "CHAPTER", text: text("question", { number: proposal.number, title: proposal.title }) },
    { type: "EMPHASIS", text: headline },
    { type: "PARAGRAPH", text: proposal.runoffProposalId ? `${why} ${steps("runoff.follows")}` : why },
    ...resultTables(result, model).map((rows): Block => ({ type: "TABLE", rows })),
    {
      type: "FACTS",
      rows: [
        [text("eligible"), people(voters, weight)],
        [text("cast"), people(result.cast.ballots, result.cast.weight)],
        ...(result.election && proposal.rules?.method?.none
          ? [[text("blank"), formatWeight(result.election.blank, proposal)]]
          : []),
        ...(proposal.rules?.secret
          ? [
              [text("secret"), text(isOpened ? "secret.how" : "secret.sealed")],
              ...keyHolders(trustees).slice(0, isOpened ? 2 : 1),
            ]
          : []),
        ...(represented && represented !== "0" ? [[text("represented"), formatNumber(represented)]] : []),
        ...thresholds,
      ],
    },
  ];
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

function procedure({ proposal, result }: DecidedVote, { zone, now }: MinutesContext): Block[] {
  const times = timelineOf({ ...proposal, endsAt: result.result.endsAt }, now)
    .filter(({ phase }) => phase === "done")
    .map(({ name, at }) => [steps(`step.${name}`), at] as const);
  const all = [...times, [text("certified"), result.certifiedAt] as const];
  all.sort(([, one], [, other]) => Date.parse(one) - Date.parse(other));
  return [
    { type: "HEADING", text: text("text") },
    ...textBlocks(proposal.body),
    { type: "HEADING", text: text("rules") },
    { type: "LIST", rows: votingSentences(proposal.rules ?? {}, proposal.system, proposal).map((one) => [one]) },
    { type: "HEADING", text: text("times") },
    { type: "FACTS", rows: all.map(([name, at]) => [name, formatExact(new Date(at), zone)]) },
  ];
}

function proof({ proposal, result }: DecidedVote, { origin, checkpoint, logKey }: MinutesContext): Block[] {
  const hashes = [
    [text("hash.rules"), proposal.rulesHash],
    [text("hash.electorate"), result.result.electorateRoot],
    [text("hash.result"), result.resultHash],
    [text("log.origin"), checkpoint.origin],
    [text("log.key"), logKey && formatFingerprint(logKey)],
    [text("log.size"), String(checkpoint.size)],
    [text("log.root"), checkpoint.root],
  ];
  return [
    { type: "HEADING", text: text("proof") },
    { type: "HASHES", rows: hashes.filter((row): row is string[] => row[1] != null) },
    { type: "QR_CODE", rows: [[`${origin}/p/${proposal.id}/check`, text("scan")]] },
  ];
}

function formatExact(at: Date, timeZone: string): string {
  return intlFormatter("DateTimeFormat", { dateStyle: "long", timeStyle: "long", timeZone }).format(at);
}
