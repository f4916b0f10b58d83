import type { Schemas } from "../../../api/types";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import type { Rules } from "../../../rules/presets";
import { ordinaryVote, type VoteKind } from "../kind/vote-kind";
import { TokenVoters } from "./token-voters";

const ChainWaitNotice = lazy(() => import("./chain-wait"), ["token-vote"], null, "at-once");
const HolderVote = lazy(() => import("./holder-vote"), ["token-vote"], <Skeleton rows={2} lines={2} />, "at-once");

/** A vote whose weights are the balances of an ERC-20 token, and whose ballots are signed by wallets. */
export function tokenVote(proposal: Schemas["Proposal"], token: NonNullable<Rules["token"]>): VoteKind {
  const { state, weightUnit } = proposal;
  const ordinary = ordinaryVote(proposal);
  return {
    ...ordinary,
    texts: {
      ...ordinary.texts,
      published: "published.token",
      delegates: "delegated.token",
      receivedWeight: "voters.received.token",
    },
    voterUnit: "addresses",
    // Once the vote has opened, the electorate names the block whose balances count.
    needsElectorate: !["SIGNING", "PENDING", "CANCELED"].includes(state),
    offersProxy: false,
    streamsOwnBallot: false,
    ranksBallots: true,
    voters: (electorate) => <TokenVoters {...token} symbol={weightUnit} block={electorate?.block?.number} />,
    openingNotice: (state === "PENDING" || state === "ACTIVE") && <ChainWaitNotice proposal={proposal} />,
    Ballot: HolderVote,
  };
}

export function tokenSpaceParts(space: Schemas["Space"]) {
  return {
    // Anyone can copy the name of a token space, so its URL path identifies it.
    identity: <bdi dir="ltr">/s/{space.slug}</bdi>,
    // Token holders vote without joining, so the discussion offers to follow the space.
    offersFollowing: space.joining === "OPEN",
  };
}
