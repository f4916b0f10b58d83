// Formats a vote's statement (the verifier's summary of totals, margin and unproven weight) as table rows for the page
// and the minutes. `./dao verify` prints the same in English.
import type { Schemas } from "../../../api/types";
import { countsHeads, isThresholdSet, reachesMargin, type Share } from "../../../audit/statement/margin";
import { type BallotShare, type OfficerShares, REMARKS, type Statement } from "../../../audit/statement/statement";
import { noneOption } from "../../../count/model";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { formatAmount } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/verdict.en.json")>("verdict");

export interface StatementRow {
  label: string;
  value: string;
  /** Whether the row is a breakdown of the row before it. */
  isPart?: boolean;
}

const row = (label: string, value: string): StatementRow => ({ label, value });
const rows = (...all: (StatementRow | false | null | undefined)[]): StatementRow[] => all.flatMap((one) => one || []);

/** The totals, the thresholds and the outcome. */
export function countRows(statement: Statement): StatementRow[] {
  const { result, rules } = statement;
  const none = noneOption(rules, result.scores.length);
  const thresholdRow = (label: string, name: "approval" | "minimumApproval" | "veto") =>
    !result.sealed && result[name] && row(label, threshold(result[name], statement, !!result.election));
  return rows(
    row(text("totals"), result.sealed ? text("totals.sealed") : totals(statement)),
    none !== null && row(text("none"), nameOf(none, statement)),
    thresholdRow(text.find(`majority.${result.approval?.base}`) ?? "", "approval"),
    thresholdRow(text("minimum"), "minimumApproval"),
    thresholdRow(text("veto"), "veto"),
    isThresholdSet(result.quorum)
      ? row(text.find(`quorum.${result.quorum.base}`) ?? "", threshold(result.quorum, statement, false))
      : row(text("quorum"), text("quorum.none")),
    row(text("outcome"), outcome(statement)),
  );
}

/** The margin, and how much weight must be taken on trust from the platform, officers or contracts. */
export function trustRows(statement: Statement): StatementRow[] {
  const { margin, rules, scale, cast, platform, contracts, officers } = statement;
  const signedByKeys = {
    ...cast,
    weight: cast.weight - (contracts?.weight ?? 0n),
    ballots: cast.ballots - (contracts?.ballots ?? 0),
  };
  return rows(
    margin === null && row(text("margin"), text("margin.unknown")),
    margin?.weight != null &&
      row(text("margin"), text("margin.weight", { weight: formatAmount(margin.weight, scale) })),
    margin?.members != null && row(text("margin.quorum"), text("margin.members", { members: margin.members })),
    rules.token && row(text("wallets"), amount(signedByKeys, statement)),
    contracts && contracts.weight > 0n && row(text("contracts"), compared(contracts, statement)),
    row(text("platform"), compared(platform, statement)),
    officers &&
      officers.ownEntries.weight > 0n && {
        ...row(text("own-entries"), amount(officers.ownEntries, statement)),
        isPart: true,
      },
    rules.token && row(text("decimals"), text("decimals.value", { decimals: Number(rules.token.weightDecimals) })),
    ...(officers ? officerRows(officers, statement) : []),
  );
}

/** The officers who decided to count without paper. The archive has only their ids. */
export function waiverRows({ officers, remarks }: Statement, names?: ReadonlyMap<string, string>): StatementRow[] {
  const all = (officers?.waivedBy ?? []).map((id) => names?.get(id) ?? id);
  return rows(remarks.has("waived") && all.length > 0 && row(text("waived-by"), all.join("; ")));
}

export const remarksOf = ({ remarks }: Statement): string[] =>
  REMARKS.filter((remark) => remarks.has(remark)).map((remark) => text(`remark.${remark}`));

function officerRows(
  { tellers, removed, desk, together, excluded }: OfficerShares,
  statement: Statement,
): StatementRow[] {
  const numbers = ({ weight, members }: Share) => [formatAmount(weight, statement.scale), members] as const;
  const [[weightThen = "", membersThen = 0] = [], [weightNow = "", membersNow = 0] = []] = (desk?.late ?? []).map(
    numbers,
  );
  const parts = rows(
    ...(desk?.parts ?? []).map(
      ([name, share]) => share.weight > 0n && row(text(`desk.${name}`), amount(share, statement)),
    ),
    desk?.late && row(text("desk.late"), text("desk.late.value", { weightThen, membersThen, weightNow, membersNow })),
  );
  const isMoreThanEach = [tellers, removed, desk?.all, excluded].every(
    (share) => together.weight > (share?.weight ?? 0n),
  );
  return rows(
    row(text("tellers"), compared(tellers, statement)),
    removed.weight > 0n && row(text("removed"), compared(removed, statement)),
    row(text("desk"), desk ? compared(desk.all, statement) : text("desk.unknown")),
    ...parts.map((part) => ({ ...part, isPart: true })),
    excluded.members > 0 &&
      row(
        text("excluded"),
        excluded.weight === null
          ? text("excluded.unweighed", { members: excluded.members })
          : compared({ weight: excluded.weight, members: excluded.members }, statement),
      ),
    isMoreThanEach && row(text("together"), compared(together, statement)),
  );
}

function amount(share: Share | BallotShare, { scale }: Statement): string {
  if (share.weight === 0n) {
    return text("nothing");
  }
  const weight = formatAmount(share.weight, scale);
  return "ballots" in share
    ? text("ballots", { weight, ballots: share.ballots })
    : text("members", { weight, members: share.members });
}

function compared(share: Share | BallotShare, statement: Statement): string {
  const verdict = text(reachesMargin(share, statement.margin) ? "decides" : "less");
  return share.weight === 0n ? text("nothing") : `${amount(share, statement)} ${verdict}`;
}

const isMotion = ({ result: { system } }: Statement) => system === "basic" || system === "optimistic";

function nameOf(option: number, statement: Statement): string {
  const label = statement.result.scores[option - 1]?.label ?? "";
  return isMotion(statement) ? choiceName(label) : label;
}

function totals(statement: Statement): string {
  const { result, rules, scale } = statement;
  const countsVictories = result.system === "schulze" || (result.system === "copeland" && !rules.method?.normalised);
  const decimals = countsVictories ? 0 : (scale.weightDecimals ?? 0);
  return result.scores
    .map(({ choice, score }) => {
      const [whole, fraction = ""] = score.split(".");
      const total = formatAmount(whole + fraction, { weightDecimals: decimals + fraction.length });
      return text("total", { option: nameOf(choice, statement), total });
    })
    .join("; ");
}

/** Describes a required majority or quorum. `isOfEach`: it applies to each candidate of an election separately. */
function threshold(bar: Schemas["ResultBar"], statement: Statement, isOfEach: boolean): string {
  const scale = countsHeads(bar) ? {} : statement.scale;
  const whole = formatAmount(bar.whole, scale);
  const share = [bar.numerator, bar.denominator].map((number) => formatNumber(BigInt(number))).join("/");
  const isAmount = bar.numerator === "1" && bar.denominator === "1";
  const needed = text(`needed.${bar.comparison}`, { amount: isAmount ? whole : text("share", { share, whole }) });
  // A fraction is rounded down.
  const [numerator = "", denominator = "1"] = bar.measured.split("/");
  const measured = formatAmount(BigInt(numerator) / BigInt(denominator), scale);
  return isOfEach ? text("each", { needed }) : text(bar.holds ? "reached" : "missed", { measured, needed });
}

function outcome(statement: Statement): string {
  const { outcome: code, winners } = statement.result;
  if (isMotion(statement) || (code !== "SUCCEEDED" && code !== "DEFEATED")) {
    return text(`outcome.${code}`);
  }
  const names = winners.map((winner) => nameOf(winner, statement)).join("; ");
  return code === "SUCCEEDED" ? text("outcome.won", { names }) : text("outcome.no-winner");
}
