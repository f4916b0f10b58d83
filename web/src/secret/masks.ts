// Precomputes masks for a secret ballot: ElGamal encryptions of zero. They do not depend on the choice, so they can be
// made while the voter reads.
import { encodePoint, type Point, times, timesBase, withTable } from "../crypto/curve";
import { type Mask, randomScalar } from "./proofs";

/** Masks for one key. They stay in memory, and each is used once, because reuse would reveal the choice. */
export class Masks {
  readonly #key: Point;
  readonly #ready: Mask[] = [];
  #isInUse = false;

  constructor(key: Point) {
    this.#key = withTable(key);
  }

  /** Precomputes masks, yielding to the event loop after each. Stops once the first mask is taken. */
  async prepare(count: number): Promise<void> {
    while (!this.#isInUse && this.#ready.length < count) {
      this.#ready.push(this.#make());
      await new Promise((resolve) => setTimeout(resolve));
    }
  }

  take(): Mask {
    this.#isInUse = true;
    return this.#ready.pop() ?? this.#make();
  }

  #make(): Mask {
    const [random, challenge] = [randomScalar(), randomScalar()];
    const alpha = timesBase(random);
    // Called for its side effect: it caches the point's encoding.
    encodePoint(alpha);
    return { random, alpha, beta: times(this.#key, random), challenge, ofChallenge: timesBase(challenge) };
  }
}
