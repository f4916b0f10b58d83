/** What can be wrong with a vote or a receipt. Each has a text `wrong.<kind>`. */
export type Kind =
  | "unreadable"
  | "signature"
  | "forked"
  | "stale"
  | "restored"
  | "entries"
  | "left-out"
  | "wording"
  | "result"
  | "electorate"
  | "ballot"
  | "weight"
  | "invalid"
  | "dropped"
  | "encrypted"
  | "recount"
  | "receipt-changed"
  | "receipt-other"
  | "receipt-signature"
  | "receipt-vote"
  | "receipt-uncounted";

/** Collects the discrepancies that the checks find. */
export class Findings {
  /** For each kind, the ids of the voters concerned. */
  readonly wrong = new Map<Kind, Set<string>>();
  /** Set if the browser lacks Ed25519. */
  isUnsigned = false;

  /** Notes a discrepancy unless `holds`, and returns `holds`. */
  require(holds: boolean, kind: Kind, voterId?: string): boolean {
    if (!holds) {
      const voters = this.wrong.get(kind) ?? new Set();
      this.wrong.set(kind, voterId === undefined ? voters : voters.add(voterId));
    }
    return holds;
  }

  /** The same for a signature, which is null if it could not be checked. */
  requireSigned(isSigned: boolean | null, kind: Kind): boolean {
    this.isUnsigned ||= isSigned === null;
    return this.require(isSigned !== false, kind);
  }
}
