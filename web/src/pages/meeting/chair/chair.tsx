import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";

const ChairConsole = lazy(() => import("./console"), ["meeting-officers"], <Skeleton rows={3} lines={1} />, "at-once");

/** The page from which the chair leads a meeting. */
export default function ChairPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="chair" narrow>
      {(live) => <ChairConsole live={live} />}
    </MeetingFrame>
  );
}
