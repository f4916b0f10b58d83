// The presets of voting rules, and an adjustment to the rules of templates.
import type { Schemas } from "../api/types";

export type Rules = NonNullable<Schemas["Rules"]>;

const ONE_VOTE = { changeOfVote: "NONE" } as const;

/**
 * How each preset (for-or-against rules that copy another platform's) differs from the defaults. A test compares them
 * with those of the `tally` library.
 */
export const PRESETS: Partial<Record<NonNullable<Rules["preset"]>, Rules>> = {
  "snapshot-basic": {},
  "openzeppelin-governor": { quorum: share("FOR_ABSTAIN", "4"), ...ONE_VOTE },
  "compound-bravo": { quorum: { base: "FOR", comparison: "GE", amount: "400000" }, ...ONE_VOTE },
  "aragon-majority": {
    quorum: share("CAST", "1", "10"),
    minimumApproval: { comparison: "GE", numerator: "1", denominator: "10" },
  },
  "dao-dao-single": { quorum: share("CAST", "20"), ...ONE_VOTE },
  realms: { minimumApproval: { comparison: "GE", numerator: "60", denominator: "100" } },
  "cosmos-gov": {
    quorum: share("CAST", "334", "1000"),
    veto: { base: "CAST", comparison: "GT", numerator: "334", denominator: "1000" },
  },
};

function share(base: "CAST" | "FOR_ABSTAIN", numerator: string, denominator = "100"): NonNullable<Rules["quorum"]> {
  return { base, comparison: "GE", numerator, denominator };
}

/** A template's rules for a new space: if delegation is allowed, the quorum also counts represented members. */
export function withRepresentedQuorum(rules: Rules): Rules {
  const { quorum, delegation } = rules;
  return quorum?.base === "TURNOUT" && delegation?.depth !== "0"
    ? { ...rules, quorum: { ...quorum, base: "PRESENT_OR_REPRESENTED" } }
    : rules;
}
