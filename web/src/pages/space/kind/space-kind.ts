// The differences between ordinary and token spaces on a space's pages.
import type { ComponentChildren } from "preact";
import type { Schemas } from "../../../api/types";

export type SpaceTab = "proposals" | "meetings" | "members" | "rules" | "vote" | "delegates" | "log";

export interface LoadedSpace {
  space: Schemas["Space"];
  /** Null for guests and non-members. */
  member: Schemas["OwnSpace"] | null;
  settings: Schemas["SpaceSettingsVersion"];
}

export interface SpaceKind {
  /** The message keys that differ by kind. */
  texts: Record<"join" | "joined" | "leave" | "leaveHint", keyof typeof import("../../../i18n/space.en.json")>;
  /** The tabs between the proposals and the rules. */
  tabs: SpaceTab[];
  /** The buttons that a member sees in the header of each tab. */
  actions: Partial<Record<SpaceTab, ComponentChildren>>;
  /** Further items of a member's menu. */
  menuItems?: ComponentChildren;
  /** Shown above the list of proposals. */
  summary?: ComponentChildren;
  /** Selects the meetings that the list of proposals shows. Without it, none are loaded. */
  meetingsQuery?: { mine: boolean } | { spaceId: string };
  /** Whether the list of members has their weights, and the top delegates beside it. */
  listsWeights: boolean;
  /** Adds content around the list of members. */
  membersTab?(list: ComponentChildren): ComponentChildren;
}
