import type { Schemas } from "../../../api/types";
import type { DecidedVote, MinutesContext } from "../../minutes/minutes-document";
import type { Meeting } from "../core/types";

/** All that the minutes of a meeting are written from. */
export interface MeetingRecords {
  meeting: Meeting;
  record: Schemas["MeetingRecord"];
  journal: readonly Schemas["FloorJournalLine"][];
  delivery: Schemas["NoticeDelivery"];
  codes: Schemas["LetterCodeCounts"];
  /** The votes that have a result, by proposal. */
  votes: ReadonlyMap<string, DecidedVote>;
  nameOf(id: string): string;
  /** Whether the attendance has weights and proxy holders. */
  withWeights: boolean;
  context: MinutesContext;
}
