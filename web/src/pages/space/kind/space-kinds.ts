import { tokenSpace } from "../token/token-space";
import { ordinarySpace } from "./ordinary-space";
import type { LoadedSpace, SpaceKind } from "./space-kind";

/** Chooses the kind of a space. The layout calls it, and passes the kind to every tab. */
export function spaceKindOf(loaded: LoadedSpace): SpaceKind {
  return loaded.space.token ? tokenSpace(loaded, loaded.space.token) : ordinarySpace(loaded);
}
