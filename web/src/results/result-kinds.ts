import type { Rules } from "../count/model";

/**
 * Chooses how the result of a vote is written. It needs only the rules, because the offline verifier has no proposal.
 * A message whose key ends in the `wording`, such as `turnout.token`, replaces the one without that ending.
 */
export function resultKindOf({ token }: Rules) {
  return token ? { wording: "token", shortensAmounts: true } : { wording: "ordinary", shortensAmounts: false };
}
