// Sorts the votes and meetings in a space's list into three sections, each ordered by date.
import type { Schemas } from "../../api/types";
import { shownState } from "../../components/text/badge";

export const SECTIONS = ["open", "upcoming", "past"] as const;

export interface ListPosition {
  id: string;
  section: (typeof SECTIONS)[number];
  /** The start of an upcoming entry, and the end of any other. */
  at: string;
}

export function bySectionAndDate(one: ListPosition, other: ListPosition): number {
  return (
    SECTIONS.indexOf(one.section) - SECTIONS.indexOf(other.section) ||
    (Date.parse(one.at) - Date.parse(other.at)) * (one.section === "past" ? -1 : 1)
  );
}

export function positionOf({ id, state, startsAt, endsAt }: Schemas["ProposalSummary"]): ListPosition {
  const shown = shownState(state);
  return shown === "upcoming"
    ? { id, section: shown, at: startsAt ?? endsAt }
    : { id, section: shown === "open" ? shown : "past", at: endsAt };
}
