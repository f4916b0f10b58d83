import type { Schemas } from "../../../api/types";
import { lazy } from "../../../components/loading/lazy";
import { ordinaryVote, type VoteKind } from "../kind/vote-kind";
import type { Viewer } from "../stop-actions";

const MeetingLine = lazy(() => import("./meeting-line"), ["meeting", "meeting-officers"], null, "at-once");

/** A vote on an item of a meeting. The chair opens and ends it on the meeting's own pages. */
export function meetingVote(proposal: Schemas["Proposal"], part: Schemas["MeetingPart"]): VoteKind {
  const { state, rules } = proposal;
  const ordinary = ordinaryVote(proposal);
  const isInHall = part.form !== "POSTAL";
  const mayNeverGetResult = state === "HELD" || (state === "TALLYING" && rules?.secret);
  // The chair counts as the author but may not withdraw the vote, so only the viewer's role matters.
  const stopActions = (viewer: Viewer) =>
    isInHall && !mayNeverGetResult ? [] : ordinary.stopActions({ ...viewer, id: null });
  return {
    ...ordinary,
    texts: { ...ordinary.texts, stoppedByAuthor: "canceled" },
    needsElectorate: false,
    isEndedByAdmins: false,
    stopActions,
    header: (viewer, onChange) => (
      <MeetingLine {...{ proposal, part, viewer, onChange }} hasCancelButton={stopActions(viewer).includes("cancel")} />
    ),
    excluded: part.excluded,
    hall: isInHall ? {} : undefined,
  };
}
