// Compares a vote as it is shown with its records in the log.
import type { ResultDocument, Rules } from "../../count/model";
import { canonicalJson } from "../canonical-json";
import { sha256Hex } from "../sha256";
import type { Archive } from "./archive";
import type { Findings, Kind } from "./findings";

/** A vote as the page shows it. */
export interface ShownVote {
  id: string;
  title: string;
  body: string;
  choices: readonly string[];
  rules: Rules;
  outcome: string;
  result: ResultDocument;
}

/** False for a secret vote whose totals are still encrypted: its `result` has only times and ids. */
export const hasResult = ({ rules, outcome }: ShownVote): boolean => !(rules.secret && outcome === "TALLYING");

export interface LoggedRecord {
  /** Its place among the entries of the vote. */
  number: number;
  fields: Readonly<Record<string, unknown>>;
}

/** The records that are in the log, in its order. */
export class Records {
  constructor(readonly all: readonly LoggedRecord[]) {}

  of(kind: string): LoggedRecord[] {
    return this.all.filter(({ fields }) => fields.kind === kind);
  }

  /** Whether the log has the vote from its beginning. */
  get isLogged(): boolean {
    return this.of("PUBLISHED").length > 0;
  }
}

export async function checkRecords(
  archive: Archive,
  vote: ShownVote,
  numbers: ReadonlyMap<string, number>,
  findings: Findings,
): Promise<Records> {
  const found: LoggedRecord[] = [];
  for await (const line of archive.lines("records.jsonl")) {
    const [number, fields] = [numbers.get(await sha256Hex(line)), JSON.parse(line)];
    if (findings.require(fields.proposalId === vote.id && number !== undefined, "entries")) {
      found.push({ number: number ?? 0, fields });
    }
  }
  const records = new Records(found.sort((one, other) => one.number - other.number));
  if (records.isLogged) {
    await compare(records, vote, findings);
  }
  return records;
}

async function compare(records: Records, vote: ShownVote, findings: Findings): Promise<void> {
  const expectOne = (name: string, shown: Record<string, unknown>, kind: Kind) => {
    const [record, another] = records.of(name);
    const isSame = ([field, value]: [string, unknown]) => canonicalJson(record?.fields[field]) === canonicalJson(value);
    findings.require(another === undefined && Object.entries(shown).every(isSame), kind);
  };
  const { title, choices, result } = vote;
  const [published] = records.of("PUBLISHED");
  const wording = {
    title,
    choices,
    // A vote that was published during an upgrade has none.
    ...(published?.fields.bodyHash ? { bodyHash: await sha256Hex(vote.body) } : {}),
    rulesHash: await sha256Hex(canonicalJson(vote.rules)),
    spaceId: result.spaceId,
    startsAt: result.startsAt,
    endsAt: result.scheduledEndsAt,
  };
  expectOne("PUBLISHED", wording, "wording");
  expectOne("ELECTORATE", { merkleRoot: result.electorateRoot }, "electorate");
  if (hasResult(vote)) {
    expectOne("RESULT", { resultHash: await sha256Hex(canonicalJson(result)) }, "result");
  }
  const end = records.of("END_MOVED").at(-1) ?? published;
  findings.require(published?.number === 0 && end?.fields.endsAt === result.endsAt, "wording");
  findings.require(records.of("CANCELED").length === 0, "result");
}
