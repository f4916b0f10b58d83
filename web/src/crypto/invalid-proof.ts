/** A message of the protocol does not have its form, or one of its proofs is false. */
export class InvalidProofError extends Error {}

export function ensure(holds: boolean, why: string): asserts holds {
  if (!holds) {
    throw new InvalidProofError(why);
  }
}
