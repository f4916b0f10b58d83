import "../../chunks/hall";
import "../../chunks/ballot";
import { useState } from "preact/hooks";
import { Select } from "../../../components/form/field";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { isRunning } from "../chair/order";
import type { VoteState } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { WithRegister } from "../register/with-register";
import { LateVoteButton } from "./late-vote-button";
import { paperVoteOf } from "./paper-vote";
import { PostalLetters } from "./postal-letters";
import { TooFewOnlineBallots } from "./too-few-online-ballots";
import { UnsentSheetNotice } from "./unsent-sheet-notice";
import { VoteSheet } from "./vote-sheet";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** The tellers' page content: paper ballots to enter or confirm, postal letters, and votes recorded afterwards. */
export default function TellerPanel({ live }: { live: LiveMeeting }) {
  const { meeting, floor, offices } = live;
  const [picked, setPicked] = useState("");
  if (floor === null || !meeting.details.paper || !offices.isOfficer) {
    return <Notice icon="lock">{text(meeting.details.paper ? "desk.officers-only" : "sheet.no-paper")}</Notice>;
  }
  const votesInPhase = (...phases: VoteState["phase"][]) =>
    floor.votes.flatMap(
      (vote) =>
        (phases.includes(vote.phase) && paperVoteOf(live, vote, (number) => meetingText("amendment.of", { number }))) ||
        [],
    );
  const waiting = votesInPhase("PAPER");
  const shown = waiting.find(({ id }) => id === picked) ?? waiting[0];
  const isPostal = meeting.details.form === "POSTAL";
  const byLetter = isPostal ? votesInPhase("ACTIVE", "PAPER").filter(({ rules }) => !rules.secret) : [];
  const secretByPost = meeting.items.flatMap((item) => {
    const vote = floor.votes.findLast(({ itemId, phase }) => itemId === item.id && phase !== "CANCELED");
    return isPostal && item.voting?.rules?.secret && (vote?.phase === "ACTIVE" || vote?.phase === "CLOSED")
      ? { item, vote }
      : [];
  });
  return (
    <WithRegister live={live}>
      {(register) => (
        <>
          {votesInPhase("TALLYING", "CLOSED", "HELD", "CANCELED").map((vote) => (
            <UnsentSheetNotice key={vote.id} vote={vote} register={register} />
          ))}
          {byLetter.length > 0 && <PostalLetters live={live} register={register} votes={byLetter} />}
          {secretByPost.map(({ item, vote }) => (
            <TooFewOnlineBallots key={vote.proposalId + vote.phase} {...{ live, item, vote }} />
          ))}
          {waiting.length > 1 && (
            <Select
              name="vote"
              label={text("sheet.which")}
              value={shown?.id}
              onChange={({ currentTarget }) => setPicked(currentTarget.value)}
            >
              {waiting.map(({ id, label }) => (
                <option key={id} value={id}>
                  {label}
                </option>
              ))}
            </Select>
          )}
          {shown ? (
            <VoteSheet key={shown.id} live={live} register={register} vote={shown} />
          ) : (
            <p class="quiet" role="status">
              {text(floor.votes.some(isRunning) ? "sheet.after-close" : "sheet.none")}
            </p>
          )}
          {!isPostal && !shown && <LateVoteButton live={live} register={register} floor={floor} />}
        </>
      )}
    </WithRegister>
  );
}
