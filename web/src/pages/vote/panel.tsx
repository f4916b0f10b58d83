import { later } from "../../parts/loading/later";
import { Skeleton } from "../../parts/loading/skeleton";

/**
 * The vote on the page of a proposal: how much my vote weighs, the ballot, the running tally, and in the end the result. It
 * brings its own words and is loaded when people come near it: `<VotePanel proposal={proposal} />`. With `voter`, it
 * votes as the holder of a personal link.
 */
export const VotePanel = later(
  () => import("./vote"),
  ["ballot", "result", "vote"],
  <div class="vote waiting">
    <Skeleton rows={3} lines={3} />
  </div>,
);
