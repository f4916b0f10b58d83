import { lazy } from "../components/loading/lazy";

/** Most lists have no vote of a meeting. */
export const MeetingVoteCard = lazy(() => import("./meeting-vote-card"), ["meeting-card"], null, "at-once");
