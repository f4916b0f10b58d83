import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";

const DeskPanel = lazy(
  () => import("./desk-panel"),
  ["meeting-officers", "meeting-desk"],
  <Skeleton rows={3} lines={1} />,
  "at-once",
);

/** The page on which officers check members in and out, and keep their proxies. */
export default function DeskPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="desk" narrow>
      {(live) => <DeskPanel live={live} />}
    </MeetingFrame>
  );
}
