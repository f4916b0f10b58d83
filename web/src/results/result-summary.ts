// Puts a result into words: a headline that says who won, and a sentence that says why.
import type { Schemas } from "../api/types";
import { emptySeats } from "../count/empty-seats";
import { decidesNothing, noneOption, type ResultDocument } from "../count/model";
import { Ratio } from "../count/ratio";
import { shortfalls } from "../count/shortfalls";
import { messages } from "../i18n/messages";
import { formatList } from "../i18n/numbers";
import { formatMajority, formatRatioShare, formatScore, formatScoreWithUnit, formatVotes } from "./format";
import { resultKindOf } from "./result-kinds";
import { formatOptionShare } from "./shares";
import { formatRequired } from "./threshold-list";
import type { TallyViewModel } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

export interface ResultSummary {
  headline: string;
  why: string;
}

/** More winners are summarized as a count. */
const MAX_NAMES = 6;

export function summarizeResult(
  result: ResultDocument,
  decidedBy: Schemas["DecidedBy"],
  model: TallyViewModel,
): ResultSummary {
  if (decidesNothing(result)) {
    return { headline: text("no-ballots"), why: text("why.NO_BALLOTS") };
  }
  const why = result.sealed === "FEW_BALLOTS" ? whyTooFew(model) : whyOf(result, decidedBy, model);
  return { headline: headlineOf(result, decidedBy), why: result.sealed ? `${why} ${sealedOf(result, model)}` : why };
}

function whyTooFew({ rules }: TallyViewModel): string {
  const values = { least: Number(rules.leastBallots) };
  const key = rules.paper ? "why.FEW_ONLINE" : "why.FEW_BALLOTS";
  return text.find(`${key}.${resultKindOf(rules).wording}`, values) ?? text(key, values);
}

/** Says that the result is sealed and lists its options, because no chart or table shows them. */
function sealedOf(result: ResultDocument, { scores, rules, withdrawn = [] }: TallyViewModel): string {
  const options = scores.filter(({ choice }) => choice !== noneOption(rules, scores.length));
  return [
    text("sealed"),
    !isForOrAgainst(result) && text("on-ballot", { names: formatList(options.map(({ label }) => label)) }),
    withdrawn.length > 0 && text("empty.WITHDRAWN", { names: namesOf(result, withdrawn) }),
  ]
    .filter(Boolean)
    .join(" ");
}

function namesOf({ scores }: ResultDocument, options: readonly number[]): string {
  const names = options.slice(0, MAX_NAMES).map((option) => scores[option - 1]?.label ?? "");
  const more = options.length - names.length;
  return formatList(more > 0 ? [...names, text("others", { count: more })] : names);
}

const isForOrAgainst = ({ system }: ResultDocument) => system === "basic" || system === "optimistic";

function headlineOf(result: ResultDocument, decidedBy: Schemas["DecidedBy"]): string {
  const { outcome, winners, tied, system } = result;
  switch (outcome) {
    case "SUCCEEDED":
      return isForOrAgainst(result)
        ? text("accepted")
        : text(system === "stv" || result.election ? "elected" : system === "budget" ? "funded" : "won", {
            names: namesOf(result, winners),
          });
    case "TIED":
      return text("tied", { names: namesOf(result, tied) });
    case "DEFEATED":
      if (result.election || system === "stv") {
        return text(result.election?.secondRound ? "second-round" : "none-elected");
      }
      return text(decidedBy === "TIE" ? "tied.lost" : isForOrAgainst(result) ? "rejected" : "nothing-won");
    default:
      return text(result.sealed === "FEW_BALLOTS" ? "few-ballots" : outcome);
  }
}

function whyOf(result: ResultDocument, decidedBy: Schemas["DecidedBy"], model: TallyViewModel): string {
  const threshold = (name: string) => model.thresholds.find((one) => one.name === name);
  const bar = (name: string, format = formatVotes) => {
    const found = threshold(name);
    return {
      measured: format(found?.measured ?? Ratio.ZERO, found?.scale ?? {}),
      least: found ? formatRequired(found) : "",
    };
  };
  const scoreOf = (option: number) => model.scores[option - 1]?.value ?? Ratio.ZERO;
  const majority = formatMajority(model.rules);
  const withMajority = (why: string) => (majority ? `${why} ${majority}.` : why);
  const sides = () =>
    text("why.APPROVAL", {
      votes: formatVotes(scoreOf(1), model.scale),
      against: formatScore(scoreOf(2), model.scale),
    });
  const missed = (name: string) =>
    isForOrAgainst(result) ? `${sides()} ${text("why.needed", bar(name))}` : text("why.APPROVAL.missed", bar(name));
  if (result.election && ["SEATS", "APPROVAL", "TIE", "NO_SUPPORT", "DEFAULT_OPTION"].includes(decidedBy)) {
    return seatsOf(result, model);
  }
  if (result.spending && decidedBy === "APPROVAL") {
    return shortfallsOf(result, model);
  }
  switch (decidedBy) {
    case "QUORUM":
      return (
        text.find(`why.${result.quorum.base}.${resultKindOf(model.rules).wording}`, bar("quorum", formatScore)) ??
        text.find(`why.${result.quorum.base}`, bar("quorum", formatScore)) ??
        text("why.QUORUM", bar("quorum", formatScore))
      );
    case "OBJECTION":
    case "NO_OBJECTION":
      return text(`why.${decidedBy}`, bar("quorum"));
    case "VETO":
      return text("why.VETO", bar("veto"));
    case "MINIMUM_APPROVAL":
      return missed("minimumApproval");
    case "APPROVAL": {
      const isPlain = isForOrAgainst(result) && scoreOf(1).compare(scoreOf(2)) < 0 && !majority;
      return withMajority(result.outcome === "SUCCEEDED" || isPlain ? sides() : missed("approval"));
    }
    case "DRAW":
      return text("why.DRAW", { name: namesOf(result, [result.drawn ?? 1]) });
    case "DEFAULT_OPTION":
      return text("why.DEFAULT_OPTION");
    case "LEAD":
      return leadOf(result, model);
    case "SEATS":
      return `${seatsOf(result, model)} ${text("why.SEATS", { votes: formatScore(Ratio.parse(result.quota ?? "0"), model.scale) })}`;
    case "BUDGET":
      return spentOf(result, model);
    case "TIE":
      return result.outcome === "TIED"
        ? tieRuleOf(model)
        : text("why.TIE.lost", { names: namesOf(result, result.tied) });
    case "NO_SUPPORT":
    case "SURVEY":
      return text(`why.${decidedBy}`);
  }
}

const tieRuleOf = ({ rules }: TallyViewModel) => text(rules.ties === "RUNOFF" ? "why.TIE.runoff" : "why.TIE");

const shortfallsOf = (result: ResultDocument, { rules }: TallyViewModel) =>
  shortfalls(rules, result)
    .map(({ rule, options }) => text(`short.${rule}`, { names: namesOf(result, options) }))
    .join(" ");

/** Explains how many seats were filled, and why the others stay empty. */
function seatsOf(result: ResultDocument, model: TallyViewModel): string {
  const { winners, tied, drawn, election, eligible } = result;
  const seats = election?.seats ?? Number(model.rules.method?.seats ?? 1);
  const empty = emptySeats(model.rules, result).map(({ reason }) => {
    switch (reason) {
      case "TOO_FEW_VOTES":
        return shortfallsOf(result, model) || text("empty.no-votes");
      case "TIE":
        return `${text("empty.TIE", { names: namesOf(result, tied) })} ${tieRuleOf(model)}`;
      default:
        return (
          reason !== "WITHDRAWN" && text(`empty.${reason}`, { names: namesOf(result, election?.secondRound ?? []) })
        );
    }
  });
  return [
    text("seats.filled", { filled: winners.length, seats }),
    ...empty,
    eligible.withdrawn?.length && text("empty.WITHDRAWN", { names: namesOf(result, eligible.withdrawn) }),
    drawn && tied.length > 0 && text("seats.drawn", { names: namesOf(result, tied) }),
    model.blank > 0n && text("seats.blank", { votes: formatScore(Ratio.of(model.blank), model.scale) }),
  ]
    .filter(Boolean)
    .join(" ");
}

/** Describes the winner's lead in the terms of the voting system. */
function leadOf(result: ResultDocument, model: TallyViewModel): string {
  const [winner = 1] = result.winners;
  const value = model.scores[winner - 1]?.value ?? Ratio.ZERO;
  const cast = Ratio.of(model.cast);
  switch (result.system) {
    case "ranked-choice": {
      const rounds = result.rounds ?? [];
      const counting = Ratio.parse(rounds.at(-1)?.continuing ?? "0");
      const share = formatRatioShare(value, counting);
      return text("lead.ranked-choice", { count: rounds.length, votes: formatScore(value, model.scoreScale), share });
    }
    case "copeland": {
      const row = result.pairs?.[winner - 1] ?? [];
      const won = row.filter((votes, i) => BigInt(votes) > BigInt(result.pairs?.[i]?.[winner - 1] ?? 0)).length;
      return text("lead.copeland", { won, count: row.length - 1 });
    }
    case "score":
      return text("lead.score", {
        points: formatScore(value.dividedBy(cast), {}),
        most: Number(model.rules.method?.most ?? 10),
      });
    case "borda":
      return text("lead.borda", { points: formatScore(value, model.scoreScale) });
    case "schulze":
      return text("lead.schulze");
    case "quadratic":
      return text("lead.quadratic", { share: formatRatioShare(value, cast) });
    default:
      return text(result.system === "approval" ? "lead.approval" : "lead", {
        votes: formatScoreWithUnit(value, model.scoreScale),
        share: formatOptionShare(model, winner) ?? "",
      });
  }
}

function spentOf({ spending = [], outcome }: ResultDocument, { rules }: TallyViewModel): string {
  const spent = spending.reduce((all, { answer, cost }) => all + (answer === "FUNDED" ? BigInt(cost) : 0n), 0n);
  const budget = BigInt(rules.method?.budget ?? spending[0]?.left ?? 0);
  return outcome === "SUCCEEDED" ? text("why.BUDGET", { spent, budget }) : text("why.BUDGET.unused");
}
