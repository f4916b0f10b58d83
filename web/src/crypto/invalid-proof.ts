/** A protocol message is malformed, or one of its proofs is invalid. */
export class InvalidProofError extends Error {}

export function ensure(holds: boolean, why: string): asserts holds {
  if (!holds) {
    throw new InvalidProofError(why);
  }
}
