import type { Schemas } from "../../api/types";
import { Section } from "../../components/page/page";
import { Time } from "../../components/text/time";
import { SpaceLabel } from "../../connected/space-label";
import { messages } from "../../i18n/messages";
import { sortMeetingsByDate } from "../meeting/plan/meeting-order";

const text = messages<typeof import("../../i18n/meeting.en.json")>("meeting");

type Meeting = Schemas["MeetingSummary"];

/** Lists the meetings to which the user is invited. A meeting gets one card, not one for each vote. */
export default function MyMeetings({ meetings }: { meetings: readonly Meeting[] }) {
  return (
    <Section title={text("meetings")}>
      <ul class="cards">
        {sortMeetingsByDate(meetings, Date.now()).map((meeting) => (
          <MeetingCard key={meeting.id} {...meeting} />
        ))}
      </ul>
    </Section>
  );
}

function MeetingCard({ id, spaceId, title, form, startsAt, endsAt, place }: Meeting) {
  return (
    <li class="card vote-card">
      <p class="above" dir="auto">
        <SpaceLabel id={spaceId} />
      </p>
      <h3 dir="auto">
        <a href={`/m/${id}`}>{title}</a>
      </h3>
      <p class="facts">
        <span>{form === "POSTAL" ? text.with("until", { time: <Time at={endsAt} /> }) : <Time at={startsAt} />}</span>
        {place && <bdi>{place}</bdi>}
      </p>
    </li>
  );
}
