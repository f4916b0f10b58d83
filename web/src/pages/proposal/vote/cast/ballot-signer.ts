import type { ComponentChildren } from "preact";
import type { Choice } from "../../../../count/model";
import type { DisplayError } from "../../../../i18n/errors";
import type { PendingBallot } from "./send-ballot";

/** The wallet's steps in casting a ballot. Only token votes load the implementation. */
export interface BallotSigner {
  /** The label of the form's button. */
  action: string;
  /** Items for the list of facts above that button. */
  facts: ComponentChildren;
  /** Selects the message that says who will see the ballot, in place of the space's visibility. */
  audience: "token";
  /** Whether a token holder is signed in. A secret vote needs that for its credential. */
  isSignedIn: boolean;
  /** The secret choice made before the wallet signed in. The sign-in remounts the form, which would lose it. */
  resumed: Choice | null;
  /** Returns true once if there is a `resumed` choice, so that the form continues casting it. */
  takeResumed(): boolean;
  /** Whether the wallet has signed a later ballot than the stored one. The platform could still count it. */
  hasUnconfirmed(): boolean;
  /** Connects the wallet. Returns null if casting stops here, e.g. it has no vote or had to sign in first. */
  connect(choice: Choice): Promise<Sign | null>;
}

/** `refusal` is the last attempt's error, which can name the revision to sign. Resolves to null on cancel. */
type Sign = (ballot: PendingBallot, refusal: DisplayError | null) => Promise<PendingBallot | null>;
