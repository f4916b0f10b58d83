import type { Schemas } from "../../../api/types";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { canManage } from "../../../rules/roles";
import type { LoadedSpace, SpaceKind } from "../kind/space-kind";

const TokenCard = lazy(
  () => import("../../../connected/token-card"),
  ["problems", "token-space"],
  <Skeleton rows={1} lines={3} />,
  "at-once",
);
const LargestHolders = lazy(() => import("./largest-holders"), ["token-holders"], <Skeleton />, "at-once");

/** A space whose weights are ERC-20 token balances. People can follow it, but can vote without following. */
export function tokenSpace({ space, member, settings }: LoadedSpace, token: Schemas["SpaceToken"]): SpaceKind {
  return {
    texts: { join: "follow", joined: "followed", leave: "unfollow", leaveHint: "leave.token" },
    tabs: settings.settings.token?.delegation === "TOKEN" ? ["members", "delegates"] : ["members"],
    actions: {},
    summary: (
      <div class="token-summary">
        <TokenCard {...token} />
      </div>
    ),
    listsWeights: false,
    membersTab: (list) => (
      <LargestHolders space={space} isAdmin={canManage(member?.role)}>
        {list}
      </LargestHolders>
    ),
  };
}
