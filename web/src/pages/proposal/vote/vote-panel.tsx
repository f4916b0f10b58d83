import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";

/**
 * The vote on the page of a proposal, loaded lazily with its messages: `<VotePanel proposal kind space />`. With
 * `voter`, it votes as the holder of a personal link.
 */
export const VotePanel = lazy(
  () => import("./vote-section"),
  ["ballot", "result", "vote"],
  <div class="vote waiting">
    <Skeleton rows={3} lines={3} />
  </div>,
);
