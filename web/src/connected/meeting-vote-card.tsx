import type { Schemas } from "../api/types";
import { type VoteCardProps, VoteCardView } from "../components/list/vote-card-view";
import { type ApiState, Badge } from "../components/text/badge";
import { messages } from "../i18n/messages";
import { useSummary } from "./vote-card";

const text = messages<typeof import("../i18n/meeting-card.en.json")>("meeting-card");

export interface ListedVote {
  title: string | null;
  state: ApiState;
  endsAt: string;
  meeting?: Schemas["MeetingPart"];
}

interface Props {
  id: string;
  space?: VoteCardProps["space"];
  vote: ListedVote & Pick<VoteCardProps, "system" | "startsAt">;
  /** All votes of the list, to find out whether this one was repeated. */
  among: readonly ListedVote[];
}

/** The list card of a meeting's vote. It names the meeting, and hides the outcome of a repeated or empty vote. */
export default function MeetingVoteCard({ id, vote, among, space }: Props) {
  const summary = useSummary({ id, ...vote }, true);
  const { meetingTitle, amendmentId, kind = "FIRST" } = vote.meeting ?? {};
  const labels = [meetingTitle ?? text("meeting"), amendmentId && text("amendment"), kind !== "FIRST" && text(kind)];
  const isEmpty = summary?.standing?.ballots === 0 && vote.state === "DEFEATED";
  const remark = isReplacedByLaterVote(vote, among) ? text("repeated") : isEmpty && text("no-ballots");
  // A defeated vote may have had no ballots, so its state is hidden until the summary has loaded.
  const hidesState = !!remark || (vote.state === "DEFEATED" && summary === null);
  return (
    <VoteCardView
      {...vote}
      system={vote.system ?? summary?.system}
      {...{ id, hidesState }}
      summary={remark ? null : summary}
      space={
        <>
          {space}
          {space && " · "}
          {labels.filter(Boolean).join(" · ")}
        </>
      }
    >
      {remark && <Badge>{remark}</Badge>}
    </VoteCardView>
  );
}

/** Whether a later vote on the same item or amendment has replaced this one. */
export function isReplacedByLaterVote(
  { meeting: own, state, endsAt }: ListedVote,
  among: readonly ListedVote[],
): boolean {
  return (
    state !== "CANCELED" &&
    among.some(
      ({ meeting, ...later }) =>
        meeting?.kind === "AGAIN" &&
        meeting.itemId === own?.itemId &&
        meeting.amendmentId === own.amendmentId &&
        later.state !== "CANCELED" &&
        Date.parse(later.endsAt) > Date.parse(endsAt),
    )
  );
}
