// Short names for the API's views of a meeting.
import type { Schemas } from "../../../api/types";

export type Meeting = Schemas["Meeting"];
export type Item = Schemas["MeetingItem"];
export type Amendment = Schemas["MeetingAmendment"];
export type Floor = Schemas["Floor"];
export type FloorVote = Schemas["FloorVote"];
export type VoteState = Schemas["FloorVoteState"];
