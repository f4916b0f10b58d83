// Stores the ballots that a wallet signed in this browser. A signature stays valid even if the platform rejects it.
import type { Choice } from "../count/model";
import { deviceStorage } from "../storage";
import type { TypedBallot } from "./typed-ballot";

/** The fields that cast a ballot. */
export interface SignedBallot {
  choice: Choice;
  reason: string | null;
  /** The text of a secret ballot. Then `choice` has only its hash. */
  encrypted?: string;
  signed: { voter: string; revision: number; signature: string };
}

export interface RememberedBallot {
  ballot: SignedBallot;
  typed: TypedBallot;
}

export const revisionOf = ({ ballot }: RememberedBallot) => ballot.signed.revision;

export class SignatureMemory {
  private readonly name: string;

  constructor(proposalId: string, voter: string) {
    this.name = `wallet-signatures/${proposalId}/${voter}`;
  }

  /** The highest revision that was signed; 0 if none. It is stored separately, in case the ballots exceed the quota. */
  get highest(): number {
    return Number(deviceStorage.getItem(`${this.name}/highest`));
  }

  /** By rising revision. */
  get all(): RememberedBallot[] {
    return JSON.parse(deviceStorage.getItem(this.name) ?? "[]");
  }

  remember(one: RememberedBallot): void {
    const all = [...this.all.filter((other) => revisionOf(other) !== revisionOf(one)), one];
    deviceStorage.setItem(`${this.name}/highest`, `${Math.max(this.highest, revisionOf(one))}`);
    deviceStorage.setItem(this.name, JSON.stringify(all.sort((first, next) => revisionOf(first) - revisionOf(next))));
  }
}
