import { ProgressBar } from "../../../../components/picture/progress-bar";
import { messages } from "../../../../i18n/messages";
import { useSecondsLeft } from "../clock";
import type { FloorVote } from "../types";

const text = messages<typeof import("../../../../i18n/meeting.en.json")>("meeting");

/** A vote ends automatically after two hours. Its countdown appears only this many seconds before. */
const COUNTDOWN_SECONDS = 120;

/** The turnout and countdown of an open vote, or what an ended one waits for. Never its tally. */
export function VoteProgress({ vote }: { vote: FloorVote }) {
  const { phase, voted, of } = vote;
  if (phase !== "ACTIVE") {
    return phase === "CLOSED" ? null : (
      <p class="vote-progress" role="status">
        {text(`phase.${phase}`)}
      </p>
    );
  }
  const turnout = text("turnout", { voted, of });
  return (
    <div class="vote-progress stack tight">
      <p class="with-badge">
        <span>{turnout}</span>
        <Countdown vote={vote} />
      </p>
      <ProgressBar label={turnout} part={BigInt(voted)} whole={BigInt(of)} />
    </div>
  );
}

function Countdown({ vote }: { vote: FloorVote }) {
  const seconds = useSecondsLeft(vote.endsAt);
  return vote.closing || seconds <= COUNTDOWN_SECONDS ? (
    <>
      <span class="hidden" role="alert">
        {text("closing")}
      </span>
      <strong class="countdown" role="timer">
        {text("left", { seconds })}
      </strong>
    </>
  ) : null;
}
