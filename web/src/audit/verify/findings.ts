/** The kinds of discrepancy in a vote or a receipt. Each has a text `wrong.<kind>`. */
export type FindingKind =
  | "unreadable"
  | "unknown"
  | "signature"
  | "other-key"
  | "page"
  | "not-in-log"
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
  | "paper"
  | "attendance"
  | "proxies"
  | "officers"
  | "notice"
  | "votes"
  | "order"
  | "minutes"
  | "receipt-changed"
  | "receipt-other"
  | "receipt-signature"
  | "receipt-vote"
  | "receipt-uncounted";

/** Facts that a vote's log, or a browser, cannot prove. Each has a text `limit.<name>`. */
export type ProofLimit = "replaced" | "invitees" | "decrypted" | "text" | "token" | "order";

/** Collects the discrepancies that the checks find. */
export class Findings {
  /** For each kind, the ids of the voters concerned. */
  readonly wrong = new Map<FindingKind, Set<string>>();
  readonly limits = new Set<ProofLimit>();

  /** Whether a check passed only because the vote was logged in the older format 1, which proves less. */
  get reliesOnFormat1(): boolean {
    return [...this.limits].some((limit) => limit !== "text" && limit !== "token");
  }

  /** Notes a discrepancy unless `holds`, and returns `holds`. */
  require(holds: boolean, kind: FindingKind, voterId?: string): boolean {
    if (!holds) {
      const voters = this.wrong.get(kind) ?? new Set();
      this.wrong.set(kind, voterId === undefined ? voters : voters.add(voterId));
    }
    return holds;
  }
}
