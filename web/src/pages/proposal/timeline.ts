// The timeline of a proposal, and when its state changes next.
import type { Schemas } from "../../api/types";

type Proposal = Schemas["Proposal"];

/** How often to reload while a change of state is due. */
const POLL_INTERVAL_MS = 5000;
const DAY_MS = 86_400_000;

export interface TimelineStep {
  name: "published" | "opens" | "closes" | "canceled" | "vetoed" | "challenge" | "eta" | "executed" | "expires";
  at: string;
  /** `next` is the first step in the future. */
  phase: "done" | "next" | "later";
}

/** Past and planned steps in order. Steps after a cancellation or veto are left out. */
export function timelineOf(proposal: Proposal, now = new Date()): TimelineStep[] {
  const { timelock, cancellation, veto } = proposal;
  const stopped = cancellation?.at ?? veto?.at;
  const plan: [TimelineStep["name"], string | null | undefined][] = [
    ["published", proposal.publishedAt],
    ["opens", proposal.startsAt],
    ["closes", proposal.endsAt],
    ["challenge", timelock?.challengeEndsAt],
    ["eta", proposal.executedAt === null ? timelock?.eta : null],
    ["executed", proposal.executedAt],
    ["expires", proposal.executedAt === null ? timelock?.expiresAt : null],
    ["canceled", cancellation?.at],
    ["vetoed", cancellation ? null : veto?.at],
  ];
  const steps = plan.flatMap(([name, at]) => {
    const isStop = name === "canceled" || name === "vetoed";
    return at == null || (stopped !== undefined && at > stopped && !isStop) ? [] : [{ name, at }];
  });
  const next = steps.findIndex(({ at }) => new Date(at) > now);
  return steps.map((step, i) => ({ ...step, phase: next === -1 || i < next ? "done" : i === next ? "next" : "later" }));
}

export function isVotingOver({ state }: Pick<Proposal, "state">): boolean {
  return !(["DRAFT", "SIGNING", "PENDING", "ACTIVE"] as Proposal["state"][]).includes(state);
}

/** Milliseconds until the next reload. Null if the next change is over a day away or needs a user's action. */
export function millisUntilStateChange({ state, startsAt, endsAt }: Proposal, now = new Date()): number | null {
  if (state === "TALLYING") {
    return POLL_INTERVAL_MS;
  }
  const at = state === "PENDING" ? startsAt : state === "ACTIVE" ? endsAt : null;
  const wait = at === null ? Number.POSITIVE_INFINITY : new Date(at).getTime() - now.getTime();
  return wait > DAY_MS ? null : Math.max(wait + 2000, POLL_INTERVAL_MS);
}
