// An audit's statement on one vote: its margin, and how much weight rests on trust in the platform or the meeting's
// officers. Mirrors `Statement` in the `tally` library.
import { decidesNothing, type ResultDocument, type Rules } from "../../count/model";
import type { WeightScale } from "../../i18n/weights";
import { withElectionThresholds } from "./election-bars";
import { countsHeads, type Margin, marginOf, type Share, withBallotMinimum } from "./margin";

/** Facts that the rules allow, and that a reader must not miss. Each has a text `remark.<name>`. */
export const REMARKS = [
  "amendment",
  "second-round",
  "amended",
  "by-chair",
  "other-options",
  "no-ballots",
  "few-ballots",
  "fixed-amount",
  "round-due",
  "unannounced",
  "repeated",
  "early",
  "late",
  "afterwards",
  "closed-early",
  "extended",
  "withdrawn",
  "readdressed",
  "waived",
  "corrected",
  "lapsed",
  "register",
  "unlogged-sheet",
  "unlogged-register",
  "unsigned-time",
  "signed-codes",
] as const;

export type Remark = (typeof REMARKS)[number];

export interface BallotShare extends Share {
  ballots: number;
}

/** The shares that depend on the check-in desk: on lines of the attendance log that officers entered for others. */
export interface DeskShares {
  all: Share;
  parts: [name: "entered" | "carried" | "ended" | "lapsed" | "idle" | "out" | "undone", share: Share][];
  /** The attendance at the end of the vote and as it was counted, if lines were dated back. */
  late: [atEnd: Share, counted: Share] | null;
}

/** The ids of the members behind those shares. */
export interface DeskMembers {
  shares: DeskShares;
  all: ReadonlySet<string>;
  /** The proxy givers without a ballot whose proxy holder was excluded. */
  ofExcludedHolders: readonly string[];
  /** Members without an online ballot who count because of an attendance entry by themselves or their proxy holder. */
  ofOwnEntries: readonly string[];
}

export interface OfficerShares {
  /** The paper ballots. `removed` is the members whose row the tellers removed from their record. */
  tellers: BallotShare;
  removed: Share;
  waivedBy: readonly string[];
  /** Null if the vote is checked without its meeting. */
  desk: DeskShares | null;
  together: Share;
  /** The share that relies on the platform's record of members' own journal entries, without an online ballot. */
  ownEntries: Share;
  /** Excluded members and their proxy givers. The weight is null if the log lacks it. */
  excluded: { members: number; weight: bigint | null };
}

export interface Statement {
  title: string;
  rules: Rules;
  result: ResultDocument;
  scale: WeightScale;
  margin: Margin | null;
  cast: BallotShare;
  /** The part of the vote that rests on trust in the platform. */
  platform: BallotShare;
  /** The part of a token vote that contract wallets signed; set only if the archive was read. */
  contracts?: BallotShare;
  /** Only in a meeting. */
  officers?: OfficerShares;
  remarks: Set<Remark>;
}

/** Builds a statement from the result alone. For a vote outside a meeting, that is the complete statement. */
export function statementOf(
  { title, rules, result: certified }: Pick<Statement, "title" | "rules" | "result">,
  scale: WeightScale,
  onPaper = 0,
): Statement {
  const result = withElectionThresholds(certified, rules);
  const ballots = Number(result.cast.ballots);
  const members = ballots + Number(result.eligible.represented ?? 0);
  const cast = { weight: BigInt(result.cast.weight), members, ballots };
  const moved = rules.ending?.chair ? Date.parse(result.endsAt) - Date.parse(result.scheduledEndsAt) : 0;
  const remarks: (Remark | false | undefined)[] = [
    moved < 0 && !haveAllVoted(result) && "closed-early",
    decidesNothing(result) && "no-ballots",
    result.sealed === "FEW_BALLOTS" && "few-ballots",
    hasFixedAmount(rules, result) && "fixed-amount",
    moved > 0 && "extended",
    !!result.eligible.withdrawn && "withdrawn",
    rules.token && rules.secret && "signed-codes",
  ];
  return {
    title,
    rules,
    result,
    scale,
    margin: withBallotMinimum(marginOf(result, rules), ballots - onPaper, rules),
    cast,
    platform: rules.token ? { weight: 0n, members: 0, ballots: 0 } : cast,
    remarks: new Set(remarks.flatMap((remark) => remark || [])),
  };
}

/** Whether a rule has a fixed weight amount. Only rules with a token say how many decimals it has. */
function hasFixedAmount(rules: Rules, result: ResultDocument): boolean {
  const { token, quorum, minimumApproval, defaultOption, delegation, ending } = rules;
  const ofWeight = [
    countsHeads(result.quorum) ? undefined : quorum,
    minimumApproval,
    defaultOption?.quorum,
    delegation?.cap,
    ending?.superQuorum,
  ];
  return !token && (!!defaultOption?.quorum?.roots || ofWeight.some((rule) => (rule?.amount ?? "0") !== "0"));
}

/** Whether every present member (outside a meeting: every eligible voter) has voted. */
export const haveAllVoted = ({ eligible, cast }: ResultDocument): boolean =>
  (eligible.present ?? eligible).weight === cast.weight;
