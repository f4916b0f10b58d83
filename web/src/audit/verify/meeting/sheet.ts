// Checks the tellers' sheet, their record of a vote's paper ballots. The ballots that were logged after the vote's end
// must match its rows exactly.
import type { Schemas } from "../../../api/types";
import type { Sums } from "../../../count/model";
import { addCast, urnFits } from "../../../count/urn";
import { canonicalJson } from "../../../crypto/canonical-json";
import type { Findings } from "../findings";
import { type LoggedRecord, microsOf, type Records, type ShownVote, stringsOf } from "../records";

/** The sheet of a vote. Without the record `PAPER` it has no rows. */
export class TellerSheet {
  /** The ballots of the sheet that have weight. */
  cast = { weight: 0n, ballots: 0n };
  private readonly rows = new Map<string, string | undefined>();
  private readonly record: LoggedRecord;
  private readonly takesOwnBallots: boolean;

  constructor(
    private readonly vote: ShownVote,
    records: Records,
    numbers: ReadonlyMap<string, number>,
    private readonly findings: Findings,
  ) {
    const [record, another] = records.of("PAPER");
    this.record = record ?? { number: Infinity, fields: {} };
    this.takesOwnBallots = !("heldAt" in records.first("PUBLISHED"));
    if (record) {
      findings.require(!another && records.isOpenAt(record.number), "paper");
      this.read([...numbers.keys()][record.number]);
    }
  }

  has(voterId: string): boolean {
    return this.rows.has(voterId);
  }

  isInUrn(voterId: string): boolean {
    return this.has(voterId) && "totals" in this.record.fields;
  }

  /** Checks a ballot, paper or online, against the sheet. Takes its entry number and its final weight. */
  add(
    { voterId, choice, castAt, reasonHash }: Schemas["Receipt"],
    isFirstOwn: boolean,
    number: number,
    weight: bigint,
  ): void {
    if (!this.has(voterId)) {
      this.findings.require(this.takesOwnBallots && number < this.record.number, "paper", voterId);
      return;
    }
    const isRow = canonicalJson(choice) === this.rows.get(voterId) && castAt === this.record.fields.at && !reasonHash;
    this.findings.require(isRow && isFirstOwn && number > this.record.number, "paper", voterId);
    this.cast = addCast(this.cast, { weight, ballots: weight > 0n ? 1n : 0n });
  }

  /** Checks that each row has a ballot. Returns the anonymous (urn) totals; null if absent or invalid. */
  finish(voters: ReadonlyMap<string, unknown>, castBy: ReadonlyMap<string, string>): Sums | null {
    const { setAside, totals, blank } = this.record.fields;
    const isWhole =
      [...this.rows.keys()].every((id) => voters.has(id)) &&
      stringsOf(setAside).every((id) => voters.has(id) && !this.has(id) && !castBy.has(id));
    this.findings.require(isWhole, "paper");
    if (totals === undefined) {
      return null;
    }
    const urn = { options: stringsOf(totals).map(BigInt), blank: BigInt(String(blank)), cast: this.cast };
    return this.findings.require(urnFits(urn, this.vote.rules, this.vote.choices.length), "paper") ? urn : null;
  }

  private read(hash: string | undefined): void {
    const { fields } = this.record;
    const voters = stringsOf(fields.voters);
    const choices = "totals" in fields ? voters.map(() => canonicalJson({ paper: hash })) : stringsOf(fields.choices);
    for (const [i, id] of voters.entries()) {
      this.rows.set(id, choices[i]);
    }
    const tellers = [fields.enteredBy, fields.confirmedBy].filter((id) => /^[0-9a-f-]{36}$/.test(String(id)));
    this.findings.require(new Set(tellers.map(String)).size === 2, "officers");
    this.findings.require(
      this.rows.size === voters.length &&
        this.rows.size === choices.length &&
        microsOf(String(fields.at)) >= microsOf(this.vote.result.endsAt) &&
        ("totals" in fields || !this.vote.rules.secret),
      "paper",
    );
  }
}
