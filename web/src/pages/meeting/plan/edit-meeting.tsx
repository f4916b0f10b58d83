import { useState } from "preact/hooks";
import { readDraft } from "../../../components/form/drafts";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";
import type { LiveMeeting } from "../core/use-meeting";
import { draftKey } from "./form/draft-key";
import { LazyPlanForm } from "./form/lazy-plan-form";

const PlanReview = lazy(
  () => import("./review/plan-review"),
  ["meeting-officers", "meeting-plan", "roles", "rules", "write"],
  <Skeleton rows={3} />,
  "at-once",
);
const AfterNoticeActions = lazy(
  () => import("./after-notice/after-notice-actions"),
  ["meeting-officers", "meeting-plan", "write"],
  <Skeleton rows={3} />,
  "at-once",
);

/** The page that checks and sends a draft, and that corrects, postpones and copies a meeting afterwards. */
export default function EditMeetingPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame key={id} id={id} page="edit" narrow>
      {(live) => <Editor key={draftKey(live.meeting)} live={live} />}
    </MeetingFrame>
  );
}

function Editor({ live }: { live: LiveMeeting }) {
  const { meeting } = live;
  const { state, origin, version } = meeting;
  // Start in the form if there is unsaved input, or if this is a new copy, which still needs its date.
  const [isEditing, setEditing] = useState(
    () =>
      (state === "DRAFT" && !!origin && version === 1) ||
      ((state === "DRAFT" || state === "NOTICED") && readDraft(draftKey(meeting)) !== null),
  );
  const switchView = (edits: boolean) => {
    setEditing(edits);
    document.querySelector<HTMLElement>("main h1")?.focus();
  };
  const Overview = state === "DRAFT" ? PlanReview : AfterNoticeActions;
  return isEditing ? (
    <LazyPlanForm spaceId={meeting.spaceId} live={live} onDone={() => switchView(false)} />
  ) : (
    <Overview live={live} onEdit={() => switchView(true)} />
  );
}
