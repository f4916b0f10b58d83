// Hints about a draft before it is published, such as a very short text or vote. None of them blocks publishing.

import type { Schemas } from "../../../api/types";
import { isElection } from "../../../count/model";
import { DAY, endIfPublished } from "../time/duration";

/** Shorter texts tend to leave out the cost and who does the work. */
const MIN_ADVISED_LENGTH = 200;

export type Advice = "advice.short-text" | "advice.short-vote" | "advice.over";

export function adviceFor(draft: Schemas["Proposal"], now = new Date()): Advice[] {
  const { body, startsAt } = draft;
  const start = startsAt === null ? now.getTime() : Date.parse(startsAt);
  const seconds = (endIfPublished(draft, now).getTime() - start) / 1000;
  const advice: Advice[] = [];
  if (body.length < MIN_ADVISED_LENGTH && !isElection(draft.system, draft.rules ?? {})) {
    advice.push("advice.short-text");
  }
  if (seconds <= 0 || start < now.getTime()) {
    advice.push("advice.over");
  } else if (seconds < DAY) {
    advice.push("advice.short-vote");
  }
  return advice;
}
