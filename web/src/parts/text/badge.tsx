import { words } from "../../words/words";

const text = words<typeof import("../../words/common.en.json")>("common");

/** The colour of a state. The word always stands beside it. */
const TONES = {
  DRAFT: "quiet",
  SIGNING: "info",
  PENDING: "info",
  ACTIVE: "open",
  TALLYING: "info",
  HELD: "info",
  COMPLETED: "good",
  SUCCEEDED: "good",
  DEFEATED: "danger",
  NO_QUORUM: "quiet",
  TIED: "quiet",
  SURVEY_DONE: "good",
  VETOED: "danger",
  CHALLENGE: "info",
  QUEUED: "info",
  EXECUTED: "good",
  EXECUTED_WITH_ERRORS: "danger",
  EXPIRED: "quiet",
  CANCELED: "quiet",
} satisfies Record<string, Tone>;

export type Tone = "quiet" | "info" | "open" | "accent" | "good" | "danger";

/** A short word on a coloured ground. */
export function Badge({ tone = "quiet", children }: { tone?: Tone; children: string }) {
  return <span class={`badge ${tone}`}>{children}</span>;
}

/** The state of a proposal or a vote. */
export function StateBadge({ state }: { state: keyof typeof TONES }) {
  return <Badge tone={TONES[state]}>{text(`state.${state}`)}</Badge>;
}
