import { useList } from "../../../api/queries";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { Badge } from "../../../components/text/badge";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { SpaceLayout } from "../../space/layout";
import type { SpaceContext } from "../../space/space-context";
import { sortMeetingsByDate } from "./meeting-order";

const text = messages<typeof import("../../../i18n/space.en.json")>("space");

/** The tab of a space that lists its meetings. */
export default function MeetingsPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceLayout slug={slug} tab="meetings">
      {(context) => <MeetingList {...context} />}
    </SpaceLayout>
  );
}

function MeetingList({ space }: SpaceContext) {
  const meetings = useList("/api/v1/meetings", { query: { spaceId: space.id, limit: 100 } });
  return (
    <section>
      <h2 class="hidden">{text("meetings")}</h2>
      <PagedList
        of={{ ...meetings, data: meetings.data && sortMeetingsByDate(meetings.data, Date.now()) }}
        empty={<EmptyState icon="calendar" title={text("meetings.none")} />}
      >
        {({ id, state, title, form, startsAt, endsAt, place, rehearsal }) => (
          <div class="card">
            <h3 dir="auto">
              <a href={state === "DRAFT" ? `/m/${id}/edit` : `/m/${id}`}>{title}</a>
            </h3>
            <div class="facts">
              {rehearsal && <Badge tone="accent">{text("meetings.rehearsal")}</Badge>}
              {state !== "NOTICED" && <Badge>{text(`meetings.${state === "FINISHED" ? "ENDED" : state}`)}</Badge>}
              <span>
                {form === "POSTAL" ? (
                  text.with("meetings.until", { time: <Time at={endsAt} /> })
                ) : (
                  <Time at={startsAt} />
                )}
              </span>
              {place && <span dir="auto">{place}</span>}
            </div>
          </div>
        )}
      </PagedList>
    </section>
  );
}
