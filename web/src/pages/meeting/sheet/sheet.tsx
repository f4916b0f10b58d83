import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";

const TellerPanel = lazy(
  () => import("./teller-panel"),
  ["ballot", "meeting-officers"],
  <Skeleton rows={3} lines={1} />,
  "at-once",
);

/** The page on which tellers enter and confirm paper ballots and shows of hands. */
export default function SheetPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="sheet" narrow>
      {(live) => <TellerPanel live={live} />}
    </MeetingFrame>
  );
}
