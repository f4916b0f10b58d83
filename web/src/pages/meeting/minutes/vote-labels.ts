// Labels for the minutes: the titles of agenda items, and names that distinguish several votes on one item.
import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";
import { isVoidVote, itemNumberOf } from "../core/subject/subjects";
import type { Amendment, Item, Meeting } from "../core/types";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

type Vote = Schemas["MeetingVote"];

export interface LabelledVote {
  vote: Vote;
  label: string;
  amendment: Amendment | null;
  /** Whether a later vote on the same subject has replaced this one. */
  isRepeated: boolean;
}

export const titleOf = (meeting: Meeting, item: Item): string =>
  text("item", { number: itemNumberOf(meeting, item), title: item.text.title });

/** All votes of an item with their labels: those on its amendments first, then its own. */
export function labelledVotes({ amendments, votes }: Item): LabelledVote[] {
  return [
    ...amendments.flatMap((amendment, i) =>
      labelled(amendment.votes).map((one) => ({
        ...one,
        amendment,
        label: `${text("amendment", { number: i + 1 })} · ${one.label}`,
      })),
    ),
    ...labelled(votes),
  ];
}

function labelled(votes: readonly Vote[]): LabelledVote[] {
  const isCountedFirstRound = (vote: Vote) =>
    vote.kind !== "SECOND_ROUND" && vote.outcome !== null && !isVoidVote(vote);
  return votes.map((vote, i) => ({
    vote,
    amendment: null,
    label: text(
      `vote.${vote.kind === "SECOND_ROUND" ? vote.kind : votes.slice(0, i).some(isCountedFirstRound) ? "AGAIN" : "FIRST"}`,
    ),
    isRepeated: votes.slice(i + 1).some(isCountedFirstRound),
  }));
}
