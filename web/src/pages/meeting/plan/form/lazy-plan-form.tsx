import { lazy } from "../../../../components/loading/lazy";
import { Skeleton } from "../../../../components/loading/skeleton";

/** The form of a meeting, loaded lazily with the messages that it shares with a proposal's form. */
export const LazyPlanForm = lazy(
  () => import("./plan-form"),
  ["meeting-officers", "meeting-plan", "rules", "write"],
  <Skeleton rows={3} lines={1} />,
  "at-once",
);
