import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import type { Verification } from "../../../audit/verify/verify-vote";

export interface Verifier {
  /** From 0 to 100 while it runs. */
  percent: number | null;
  outcome: Verification | null;
  /** Downloads and verifies the archive, or returns the earlier outcome. */
  run(): Promise<Verification>;
}

/** Checks the displayed result against the vote's archive, and keeps the outcome. Null without a result. */
export function useVerifier(proposal: Schemas["Proposal"], result: Schemas["ResultView"] | null): Verifier | null {
  const [percent, setPercent] = useState<number | null>(null);
  const [outcome, setOutcome] = useState<Verification | null>(null);
  if (result === null) {
    return null;
  }
  const verify = async () => {
    const { id, title, body, choices, rules } = proposal;
    const wording = { id, title, body, choices, rules: rules ?? {} };
    const shown = { ...wording, outcome: result.outcome, result: result.result, scale: proposal };
    setPercent(0);
    try {
      const { verifyVote } = await import("../../../audit/verify/verify-vote");
      const zip = await api.file("/api/v1/proposals/{id}/ballots/export/archive", { path: { id } });
      const found = await verifyVote(zip, shown, (part) => setPercent(Math.floor(part * 100)));
      setOutcome(found);
      return found;
    } finally {
      setPercent(null);
    }
  };
  return { percent, outcome, run: async () => outcome ?? verify() };
}
