import { lazy } from "../../../../components/loading/lazy";
import { Skeleton } from "../../../../components/loading/skeleton";

/** The result of a counted vote, loaded lazily with its messages: `<VoteResult id={proposalId} />`. */
export const VoteResult = lazy(() => import("./loaded-result"), ["result"], <Skeleton rows={1} lines={3} />, "at-once");
