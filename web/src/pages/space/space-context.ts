import type { LoadedSpace, SpaceKind } from "./kind/space-kind";

/** The data that the layout passes to the pages of a space. */
export interface SpaceContext extends LoadedSpace {
  kind: SpaceKind;
}
