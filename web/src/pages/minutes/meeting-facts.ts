// Builds the rows of the minutes that say how a meeting's vote was held, and what its tellers counted on paper.
import type { Schemas } from "../../api/types";
import { messages } from "../../i18n/messages";
import { formatList } from "../../i18n/numbers";
import { formatAmount, formatWeight } from "../../i18n/weights";
import type { Table } from "./blocks";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

/** The ids of the people whom `meetingFacts` names. */
export function namedPeopleIds({ meeting }: Schemas["Proposal"], { paper }: Schemas["ResultView"]): string[] {
  return [...(meeting?.excluded ?? []), ...(paper ? [paper.enteredBy, paper.confirmedBy, ...paper.setAside] : [])];
}

/** The labels of the voting methods that were used: online, on paper or by show of hands. */
export function votingMethodsOf(
  { meeting }: Schemas["Proposal"],
  { paper, result: { cast } }: Schemas["ResultView"],
): string[] {
  const isOnline = paper ? Number(cast.ballots) > paper.ballots : !meeting?.heldAt;
  return [...(isOnline ? [text("way.online")] : []), ...(paper ? [text(`way.${paper.way}`)] : [])];
}

/** The table rows; none outside a meeting. Omits the paper ballots' totals, which could reveal choices if few voted. */
export function meetingFacts(
  proposal: Schemas["Proposal"],
  view: Schemas["ResultView"],
  names: ReadonlyMap<string, string> = new Map(),
  onlyTellers = false,
): Table {
  const { meeting } = proposal;
  const { paper } = view;
  if (!meeting) {
    return [];
  }
  const listed = (...ids: string[]) => formatList(ids.map((id) => names.get(id) ?? text("closed-account")));
  const kinds = [
    meeting.amendmentId && text("amendment"),
    meeting.kind !== "FIRST" && text(`kind.${meeting.kind}`),
    !meeting.inNotice && text("not-in-notice"),
    meeting.heldAt && text("afterwards"),
  ];
  const circumstances = [
    [text("kind"), kinds.filter(Boolean).join(" · ")],
    [text("way"), formatList(votingMethodsOf(proposal, view))],
    [text("excluded"), listed(...meeting.excluded)],
  ];
  const rows = [
    ...(onlyTellers ? [] : circumstances),
    ...(paper
      ? [
          [
            text("paper"),
            text(paper.urn ? "paper.totals" : "paper.named", {
              ballots: paper.ballots,
              weight: formatAmount(paper.weight, proposal),
              all: formatWeight(view.result.cast.weight, proposal),
            }),
          ],
          [
            text("paper.officers"),
            text("paper.by", { first: listed(paper.enteredBy), second: listed(paper.confirmedBy) }),
          ],
          [text("paper.set-aside"), listed(...paper.setAside)],
        ]
      : []),
  ];
  return rows.filter(([, value]) => value);
}
