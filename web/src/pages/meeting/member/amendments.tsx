import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { messages } from "../../../i18n/messages";
import { AmendmentButton } from "../core/subject/amendment-button";
import { baseTextOf, isVoidVote } from "../core/subject/subjects";
import { WordingDiff } from "../core/subject/wording-diff";
import type { Amendment, Item } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import type { MeetingMember } from "./meeting-member";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const UNDECIDED: Amendment["state"][] = ["PROPOSED", "ADMITTED", "OUTDATED"];

interface Props {
  live: LiveMeeting;
  item: Item;
  member: MeetingMember | null;
}

/** Lists an item's amendments for members, with buttons to propose, reword and withdraw one. */
export function Amendments({ live, item, member }: Props) {
  const { meeting, floor } = live;
  const hasVote = (subjectId: string) =>
    floor?.votes.some((one) => (one.amendmentId ?? one.itemId) === subjectId && !isVoidVote(one));
  const mayAmend =
    member !== null &&
    item.voting !== null &&
    floor?.state === "NOTICED" &&
    meeting.details.form !== "POSTAL" &&
    !hasVote(item.id);
  const withdraw = async (amendmentId: string) => {
    const path = { id: meeting.id, amendmentId };
    live.apply((await api.delete("/api/v1/meetings/{id}/amendments/{amendmentId}", { path })).data);
  };
  return (
    <>
      {item.amendments.map(
        (one) =>
          one.state !== "WITHDRAWN" && (
            <div key={one.id} class="ballot-paper">
              <p class="quiet small">{text(`amendment.${one.state === "VOTING" ? "ADMITTED" : one.state}`)}</p>
              <WordingDiff before={baseTextOf(item, one)} after={one.text} />
              {one.reason && <blockquote dir="auto">{one.reason}</blockquote>}
              {mayAmend && one.moverId === member.id && UNDECIDED.includes(one.state) && !hasVote(one.id) && (
                <div class="row">
                  <AmendmentButton live={live} item={item} amendment={one} />
                  <ActionButton kind="small" onPress={() => withdraw(one.id)}>
                    {text("withdraw")}
                  </ActionButton>
                </div>
              )}
            </div>
          ),
      )}
      {mayAmend && <AmendmentButton live={live} item={item} />}
    </>
  );
}
