import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";

const ProjectorView = lazy(
  () => import("./projector-view"),
  ["meeting-officers"],
  <Skeleton rows={3} lines={1} />,
  "at-once",
);

/** The page for the projector. */
export default function ScreenPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="screen">
      {(live) => <ProjectorView live={live} />}
    </MeetingFrame>
  );
}
