import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";

/** The draft form. It is loaded lazily with its messages, once the user is known to be allowed to write. */
export const DraftPanel = lazy(
  () => import("./draft-form"),
  ["editor", "roles", "rules"],
  <Skeleton rows={4} lines={3} />,
  "at-once",
);
