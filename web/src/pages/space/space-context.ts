import type { Schemas } from "../../api/types";

/** What the layout passes to the pages of a space. */
export interface SpaceContext {
  space: Schemas["Space"];
  /** Null for guests and non-members. */
  member: Schemas["OwnSpace"] | null;
  settings: Schemas["SpaceSettingsVersion"];
}
