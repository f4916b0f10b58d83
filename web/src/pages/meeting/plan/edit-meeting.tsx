import { useState } from "preact/hooks";
import { readDraft } from "../../../components/form/drafts";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";
import type { Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { LazyPlanForm } from "./lazy-plan-form";

const PlanReview = lazy(
  () => import("./plan-review"),
  ["meeting-officers", "meeting-plan", "roles", "rules", "write"],
  <Skeleton rows={3} />,
  "at-once",
);
const LaterChanges = lazy(
  () => import("./later-changes"),
  ["meeting-officers", "meeting-plan", "write"],
  <Skeleton rows={3} />,
  "at-once",
);

/** The page that checks and sends a draft, and has the few changes that a sent notice allows. */
export default function EditMeetingPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="edit" narrow>
      {(live) => (live.meeting.state === "DRAFT" ? <Draft live={live} /> : <LaterChanges live={live} />)}
    </MeetingFrame>
  );
}

function Draft({ live }: { live: LiveMeeting }) {
  const { meeting } = live;
  // Unsaved input comes back first, so that the notice is not sent without it.
  const [isEditing, setEditing] = useState(() => readDraft(`meeting/${meeting.id}`) !== null);
  const show = (edits: boolean) => {
    setEditing(edits);
    document.querySelector<HTMLElement>("main h1")?.focus();
  };
  const saved = (next: Meeting) => {
    live.apply(next);
    show(false);
  };
  return isEditing ? (
    <LazyPlanForm spaceId={meeting.spaceId} saved={meeting} onSaved={saved} />
  ) : (
    <PlanReview live={live} onEdit={() => show(true)} />
  );
}
