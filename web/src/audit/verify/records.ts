// Compares a vote as it is shown with its records in the log.
import { fillsSeats, type ResultDocument, type Rules } from "../../count/model";
import { canonicalJson } from "../../crypto/canonical-json";
import { sha256Hex } from "../../crypto/sha256";
import type { WeightScale } from "../../i18n/weights";
import type { Archive } from "./files/archive";
import type { FindingKind, Findings } from "./findings";
import { readRecord } from "./forms";

/** A vote as the page shows it. */
export interface ShownVote {
  id: string;
  title: string;
  body: string;
  choices: readonly string[];
  rules: Rules;
  outcome: string;
  result: ResultDocument;
  /** The scale in which the page shows weights; missing if the page takes it from the log. */
  scale?: WeightScale;
  /** Whether the vote is not decrypted yet: `result` has only times and ids. Only a trustee's device sets it. */
  isUnopened?: boolean;
}

export interface LoggedRecord {
  /** Its index among the vote's log entries. */
  number: number;
  fields: Readonly<Record<string, unknown>>;
}

/** Parses an ISO timestamp to epoch microseconds. */
export const microsOf = (time: string) =>
  Date.parse(time.replace(/\.\d+/, "")) * 1000 + Math.round(Number(/\.\d+/.exec(time) ?? 0) * 1e6);

/** The strings in a record's array field; empty if the field is missing. */
export const stringsOf = (field: unknown): string[] => (Array.isArray(field) ? field.map(String) : []);

/** The log record just before a ballot, which names its voter. */
export interface VoterLabel {
  /** The proxy holder who has cast the ballot. */
  castBy?: unknown;
  voterId: string;
  revision: number;
}

/** One vote's records in the public log, with lookups by kind. */
export class Records {
  /** Whether the log has the vote from its beginning. */
  readonly isLogged: boolean;
  readonly hasAllBallots: boolean;
  /** Whether the log must have a label for each replaced ballot, and the number of invitees. */
  readonly isFormat2: boolean;
  readonly scale: { weightDecimals: number; weightUnit?: string };
  private readonly opened: number;
  /** The entry number of the attendance, the totals or the result, whichever is first. */
  readonly closed: number;

  /**
   * @param all in the order of the log, without the labels
   * @param labels by the number of their ballot's entry
   */
  constructor(
    readonly all: readonly LoggedRecord[],
    readonly labels: ReadonlyMap<number, VoterLabel>,
    rules: Rules,
  ) {
    const numbers = (...kinds: string[]) => kinds.flatMap((kind) => this.of(kind)).map(({ number }) => number);
    this.isLogged = this.of("PUBLISHED").length > 0;
    this.hasAllBallots = this.isLogged || this.of("ELECTORATE").length > 0;
    this.isFormat2 = this.of("PUBLISHED").some(({ fields }) => "logFormat" in fields) || needsFormat2(rules);
    const { weightDecimals, weightUnit } = this.of("ELECTORATE")[0]?.fields ?? {};
    this.scale = {
      weightDecimals: Math.min(Number(weightDecimals ?? 0), 99),
      ...(typeof weightUnit === "string" && { weightUnit }),
    };
    this.opened = Math.max(-1, ...numbers("ELECTORATE", "SECRET_SETUP"));
    this.closed = Math.min(...numbers("ATTENDED", "SECRET_TALLY", "RESULT"));
  }

  of(kind: string): LoggedRecord[] {
    return this.all.filter(({ fields }) => fields.kind === kind);
  }

  /** The fields of the first record of a kind; none if there is no such record. */
  first(kind: string): LoggedRecord["fields"] {
    return this.of(kind)[0]?.fields ?? {};
  }

  isOpenAt(number: number): boolean {
    return this.opened < number && number < this.closed;
  }
}

/** Whether the rules use a feature that was introduced after ballot labels (log format 2). */
const needsFormat2 = (rules: Rules) =>
  !!rules.token ||
  rules.oneMemberOneVote === true ||
  Number(rules.leastBallots) > 1 ||
  !!rules.ending?.chair ||
  needsMeeting(rules);

export const needsMeeting = ({ paper, delegation, quorum, approval }: Rules): boolean =>
  !!paper ||
  !!delegation?.mostOwners ||
  [quorum?.base, approval?.base].some((base) => base === "PRESENT" || base === "PRESENT_WEIGHT");

export async function checkRecords(
  archive: Archive,
  vote: ShownVote,
  numbers: ReadonlyMap<string, number>,
  findings: Findings,
): Promise<Records> {
  const found: LoggedRecord[] = [];
  const labels = new Map<number, VoterLabel>();
  const kinds = kindsOf(vote);
  for await (const line of archive.lines("records.jsonl")) {
    const [number = -1, fields] = [numbers.get(await sha256Hex(line)), readRecord(line, findings)];
    const isKnown = fields.proposalId === vote.id && kinds.includes(fields.kind);
    if (!findings.require(isKnown && number >= 0, "entries")) {
      continue;
    }
    if (fields.kind !== "BALLOT") {
      found.push({ number, fields });
    } else if (findings.require(numbers.get(fields.ballotHash) === number + 1, "entries")) {
      labels.set(number + 1, {
        voterId: String(fields.voterId),
        revision: Number(fields.revision),
        castBy: fields.castBy,
      });
    }
  }
  found.sort((one, other) => one.number - other.number);
  const records = new Records(found, labels, vote.rules);
  await compare(records, vote, numbers.size > 0, findings);
  checkEnd(records, vote, findings);
  return records;
}

/** The record kinds that this vote may have. CANCELED is missing, because a canceled vote has no archive. */
function kindsOf(vote: ShownVote): unknown[] {
  return [
    ...["PUBLISHED", "ELECTORATE", "END_MOVED", "BALLOT"],
    ...(vote.rules.secret ? ["SECRET_SETUP", "SECRET_TALLY"] : []),
    ...(vote.rules.inviteesEligible ? ["INVITEE_ADMITTED"] : []),
    ...(fillsSeats(vote.rules) ? ["CANDIDATE_WITHDRAWN"] : []),
    ...(vote.rules.paper ? ["PAPER"] : []),
    ...(vote.rules.ending?.chair ? ["ATTENDED"] : []),
    ...(vote.isUnopened ? [] : ["RESULT"]),
  ];
}

/** Compares the shown vote with its records. A vote that started before the log existed lacks the early ones. */
async function compare(records: Records, vote: ShownVote, hasEntries: boolean, findings: Findings): Promise<void> {
  const expectOne = (name: string, shown: Record<string, unknown>, kind: FindingKind) => {
    const [record, another] = records.of(name);
    const isSame = ([field, value]: [string, unknown]) => canonicalJson(record?.fields[field]) === canonicalJson(value);
    findings.require(record !== undefined && another === undefined && Object.entries(shown).every(isSame), kind);
  };
  const { title, choices, result, rules, scale } = vote;
  const [published] = records.of("PUBLISHED");
  if (published) {
    const { spaceId, startsAt, scheduledEndsAt: endsAt } = result;
    // A vote that was published during an upgrade has no hash of its text.
    const bodyHash = published.fields.bodyHash === null ? null : await sha256Hex(vote.body);
    const rulesHash = await sha256Hex(canonicalJson(rules));
    expectOne("PUBLISHED", { title, choices, bodyHash, rulesHash, spaceId, startsAt, endsAt }, "wording");
    if (bodyHash === null) {
      findings.require(!rules.ending?.chair && !rules.token, "wording");
      findings.limits.add("text");
    }
  }
  findings.require(published ? published.number === 0 : !rules.secret && !needsFormat2(rules), "wording");
  if (records.hasAllBallots) {
    const shown = scale && { weightDecimals: String(scale.weightDecimals ?? 0), weightUnit: scale.weightUnit ?? null };
    expectOne("ELECTORATE", { merkleRoot: result.electorateRoot, ...shown }, "electorate");
  }
  if (hasEntries && !vote.isUnopened) {
    expectOne("RESULT", { resultHash: await sha256Hex(canonicalJson(result)) }, "result");
    const steps = records.all.filter(({ fields }) => fields.kind !== "INVITEE_ADMITTED");
    findings.require(steps.at(-1)?.fields.kind === "RESULT", "result");
  }
}

function checkEnd(records: Records, { result, rules: { ending, secret } }: ShownVote, findings: Findings): void {
  const last = records.of("END_MOVED").at(-1) ?? records.of("PUBLISHED")[0];
  const moved = Date.parse(result.endsAt) - Date.parse(result.scheduledEndsAt);
  const isAllowed = ending?.chair
    ? areInTime(records, result.scheduledEndsAt)
    : moved < 0
      ? !secret && !!(ending?.early || ending?.superQuorum)
      : moved <= Number(ending?.extensionSeconds ?? 0) * 1000;
  findings.require(isAllowed && (last === undefined || last.fields.endsAt === result.endsAt), "wording");
  findings.require(
    records
      .of("END_MOVED")
      .every(({ fields }) => [fields.reason === "CHAIR", "by" in fields].every((is) => is === !!ending?.chair)),
    "wording",
  );
}

/** Whether the chair moved the vote's end only while it ran, and never into the past. */
function areInTime(records: Records, scheduled: string): boolean {
  const over = Math.min(records.closed, ...records.of("PAPER").map(({ number }) => number));
  return records.of("END_MOVED").every(({ number, fields }, i, moves) => {
    const at = microsOf(String(fields.at));
    return (
      number < over &&
      at < microsOf(String(moves[i - 1]?.fields.endsAt ?? scheduled)) &&
      at <= microsOf(String(fields.endsAt))
    );
  });
}
