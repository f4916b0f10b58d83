// Tells the votes of one item apart.
import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";
import type { Amendment, Item } from "../core/types";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

export interface LabelledVote {
  vote: Schemas["MeetingVote"];
  label: string;
  amendment: Amendment | null;
}

/** The votes on its amendments, and then its own. */
export function labelledVotes({ amendments, votes }: Item): LabelledVote[] {
  return [
    ...amendments.flatMap((amendment, i) =>
      amendment.votes.map((vote) => ({
        vote,
        amendment,
        label: `${text("amendment", { number: i + 1 })} · ${text(`vote.${vote.kind}`)}`,
      })),
    ),
    ...votes.map((vote) => ({ vote, amendment: null, label: text(`vote.${vote.kind}`) })),
  ];
}
