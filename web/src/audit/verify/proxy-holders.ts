// Checks the ballots that proxy holders cast for other members (givers). Each needs a delegation of the giver's whole
// weight, and must precede the giver's own ballots.
import type { Schemas } from "../../api/types";
import type { Rules } from "../../count/model";
import type { Electorate } from "./electorate";
import type { Findings } from "./findings";
import type { VoterLabel } from "./records";

export class ProxyHolderBallots {
  /** For each giver whose counted ballot a holder has cast, that holder. */
  readonly castBy = new Map<string, string>();
  private readonly byGiver = new Map<string, VoterLabel[]>();
  /** The weight for which each holder has cast separate ballots. */
  private readonly separate = new Map<string, bigint>();
  private readonly isFinal: boolean;

  constructor(
    { rules, isOfMeeting, labels }: { rules: Rules; isOfMeeting: boolean; labels: Iterable<VoterLabel> },
    private readonly electorate: Electorate,
    private readonly findings: Findings,
  ) {
    this.isFinal = rules.changeOfVote === "NONE";
    for (const label of labels) {
      if (label.castBy !== undefined) {
        this.byGiver.set(label.voterId, [...(this.byGiver.get(label.voterId) ?? []), label]);
      }
    }
    const { flows, weights } = electorate;
    const isWhole = ({ via, amount }: Electorate["flows"][number]) =>
      via.length === 1 && amount === weights.get(via[0] ?? "");
    const whole = new Map(flows.filter(isWhole).map((flow) => [flow.via[0], flow]));
    for (const [giver, cast] of this.byGiver) {
      const flow = whole.get(giver);
      const isEntitled = isOfMeeting && !rules.secret && cast.every(({ castBy }) => castBy === flow?.target);
      findings.require(isEntitled, "proxies", giver);
      // Revisions are unique, so the holder's ballots are the first ones if no revision exceeds their count.
      const isBeforeOwn = cast.every(({ revision }) => revision <= cast.length);
      findings.require(isBeforeOwn && (cast.length === 1 || !this.isFinal), "invalid", giver);
      if (flow) {
        this.separate.set(flow.target, (this.separate.get(flow.target) ?? 0n) + flow.amount);
      }
    }
  }

  /** Checks and records the receipt of a counted ballot. */
  add({ voterId, revision, weight, castBy }: Schemas["Receipt"]): void {
    const cast = this.byGiver.get(voterId) ?? [];
    const logged = revision <= cast.length ? cast[0]?.castBy : undefined;
    if (this.findings.require(logged === castBy, "ballot", voterId) && castBy) {
      this.castBy.set(voterId, castBy);
    }
    const apart = this.separate.get(voterId);
    if (apart !== undefined && this.isFinal) {
      this.findings.require(BigInt(weight) + apart <= (this.electorate.weights.get(voterId) ?? 0n), "invalid", voterId);
    }
  }

  /** Whether a ballot is the first that its sender has cast for this voter. */
  isFirst({ voterId, revision }: Schemas["Receipt"]): boolean {
    return revision === 1 || revision === (this.byGiver.get(voterId)?.length ?? 0) + 1;
  }
}
