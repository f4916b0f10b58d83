// The tabs of a meeting's officers, grouped by stage. "desk" is check-in, and "sheet" is for paper ballots.
import type { LiveMeeting } from "./use-meeting";

const STAGES = [
  ["before", ["edit", "letters", "list"]],
  ["during", ["desk", "chair", "member", "sheet", "screen"]],
  ["after", ["minutes"]],
] as const;

export type MeetingPage = (typeof STAGES)[number][1][number];

export interface OfficerTabGroup {
  name: (typeof STAGES)[number][0];
  /** `waiting` counts the check-in entries or paper counts on that page that need an officer's action. */
  tabs: { page: MeetingPage; waiting: number }[];
}

/** The pages that this officer can use now, and the current one. A stage without a page is left out. */
export function officerTabGroups(
  { meeting: { state, details }, floor, offices }: Pick<LiveMeeting, "meeting" | "floor" | "offices">,
  current: MeetingPage,
): OfficerTabGroup[] {
  const takesEntries = state === "NOTICED" || state === "ENDED";
  const isLive = details.form !== "POSTAL";
  const leads = offices.isChair || offices.isSecretary;
  const shown: Record<MeetingPage, boolean> = {
    edit: offices.isAdmin || (takesEntries && leads),
    letters: state === "NOTICED" && (leads || offices.isAdmin),
    list: takesEntries,
    desk: takesEntries,
    chair: takesEntries && isLive && leads,
    member: state !== "DRAFT",
    sheet: takesEntries && details.paper && offices.isOfficer,
    screen: state === "NOTICED" && isLive,
    minutes: takesEntries || state === "FINISHED",
  };
  const waiting: Partial<Record<MeetingPage, number | undefined>> = {
    desk: floor?.waiting,
    sheet: floor?.votes.filter(({ phase }) => phase === "PAPER").length,
  };
  return STAGES.map(([name, pages]) => ({
    name,
    tabs: pages
      .filter((page) => shown[page] || page === current)
      .map((page) => ({ page, waiting: waiting[page] ?? 0 })),
  })).filter(({ tabs }) => tabs.length > 0);
}
