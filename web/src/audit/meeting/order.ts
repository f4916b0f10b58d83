// A state machine that checks the order of a meeting's steps. It mirrors `MeetingOrder` in the `tally` library.

export type Question = "AMENDMENT" | "MOTION" | "SECOND_ROUND";
/** `SEALED`: the vote has a result, but its totals stayed encrypted. `EMPTY`: it had no ballots and did not succeed. */
export type StepEnding = "DECIDED" | "SEALED" | "CANCELED" | "EMPTY";

export type MeetingStep =
  | { kind: "notice"; isPostal: boolean }
  | { kind: "officers" | "minutes" | "corrected" }
  | { kind: "amended"; itemId: string }
  | { kind: "opened"; itemId: string; voteId: string; question: Question; isAfterwards: boolean }
  | { kind: "ended"; voteId: string; ending: StepEnding };

export type OrderBreach =
  | "NOT_NOTICED"
  | "FINISHED"
  | "VOTE_OUT_OF_TURN"
  | "VOTE_RUNNING"
  | "ITEM_VOTED"
  | "MEETING_VOTED"
  | "NO_FIRST_ROUND"
  | "POSTAL";

interface Vote {
  itemId: string;
  question: Question;
  ending: StepEnding | null;
}

/** The rule that the first invalid step breaks; null if all steps are valid. */
export function breachOf(steps: readonly MeetingStep[]): OrderBreach | null {
  const votes = new Map<string, Vote>();
  const [first, second] = steps;
  const isPostal = first?.kind === "notice" && first.isPostal;
  for (const [i, step] of steps.entries()) {
    if (step.kind === "ended") {
      const vote = votes.get(step.voteId);
      if (vote?.ending !== null) {
        return "VOTE_OUT_OF_TURN";
      }
      vote.ending = step.ending;
    } else if ((step.kind === "notice") !== (i === 0) || (i === 1 && second?.kind !== "officers")) {
      return "NOT_NOTICED";
    } else {
      const breach = steps[i - 1]?.kind === "minutes" ? "FINISHED" : applyStep(step, votes, isPostal);
      if (breach) {
        return breach;
      }
    }
  }
  return null;
}

function applyStep(step: MeetingStep, votes: Map<string, Vote>, isPostal: boolean): OrderBreach | null {
  if (step.kind === "corrected") {
    const all = isPostal ? [] : [...votes.values()];
    return breachIfRunning(all) ?? (all.some(hasDecided) ? "MEETING_VOTED" : null);
  }
  if (step.kind !== "amended" && step.kind !== "opened") {
    return step.kind === "minutes" ? breachIfRunning([...votes.values()]) : null;
  }
  const earlier = [...votes.values()].filter(({ itemId }) => itemId === step.itemId);
  if (step.kind === "amended") {
    return breachOfAmending(earlier, isPostal);
  }
  const { itemId, voteId, question, isAfterwards } = step;
  if (votes.has(voteId)) {
    return "VOTE_OUT_OF_TURN";
  }
  votes.set(voteId, { itemId, question, ending: null });
  if (question === "AMENDMENT") {
    return breachOfAmending(earlier, isPostal);
  }
  if (isPostal && (question === "SECOND_ROUND" || !isPostalTurn(earlier, isAfterwards))) {
    return "POSTAL";
  }
  const hasResult = earlier.some((vote) => vote.question === "MOTION" && vote.ending !== "CANCELED");
  return breachIfRunning(earlier) ?? (question === "SECOND_ROUND" && !hasResult ? "NO_FIRST_ROUND" : null);
}

function breachOfAmending(earlier: readonly Vote[], isPostal: boolean): OrderBreach | null {
  if (isPostal) {
    return "POSTAL";
  }
  return earlier.some((vote) => vote.question !== "AMENDMENT" && hasDecided(vote))
    ? "ITEM_VOTED"
    : breachIfRunning(earlier);
}

function isPostalTurn([first, ...later]: readonly Vote[], isAfterwards: boolean): boolean {
  return first
    ? isAfterwards && first.ending === "SEALED" && later.every(({ ending }) => ending === "CANCELED")
    : !isAfterwards;
}

const hasDecided = ({ ending }: Vote) => ending === "DECIDED" || ending === "SEALED";

const breachIfRunning = (votes: readonly Vote[]) =>
  votes.some(({ ending }) => ending === null) ? "VOTE_RUNNING" : null;
