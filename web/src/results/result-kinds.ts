import type { Rules } from "../count/model";

/**
 * Chooses the wording and number format of a result: for a token vote or an ordinary one. It takes only the rules,
 * because the offline verifier has no proposal. `wording` is a suffix of message keys: `turnout.token` overrides
 * `turnout`.
 */
export function resultKindOf({ token }: Rules) {
  return token ? { wording: "token", shortensAmounts: true } : { wording: "ordinary", shortensAmounts: false };
}
