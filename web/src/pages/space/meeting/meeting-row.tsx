import { useEffect, useState } from "preact/hooks";
import { loadSummary } from "../../../api/summaries";
import { Icon } from "../../../components/picture/icon";
import { RelativeTime, Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import type { MeetingEntry } from "./meeting-entries";

const text = messages<typeof import("../../../i18n/space.en.json")>("space");
const common = messages<typeof import("../../../i18n/common.en.json")>("common");

/** A meeting in the list of a space. A member also sees on how many of its open votes they have voted. */
export function MeetingRow({ entry, isMember }: { entry: MeetingEntry; isMember: boolean }) {
  const { id, title, section, at, isPostal, openVotes } = entry;
  const when = {
    open: isPostal ? common.with("ends", { when: <RelativeTime at={at} /> }) : text("meeting.now"),
    upcoming: <Time at={at} />,
    past: <RelativeTime at={at} />,
  };
  return (
    <div class="card vote-card">
      <h3 dir="auto">
        <a href={`/m/${id}`}>{title ?? text("meeting")}</a>
      </h3>
      <p class="facts">
        <span class="fact">
          <Icon name="calendar" />
          {text("meeting")}
        </span>
        <span>{when[section]}</span>
      </p>
      {isMember && openVotes.length > 0 && <OwnBallots key={openVotes.join()} ids={openVotes} />}
    </div>
  );
}

function OwnBallots({ ids }: { ids: readonly string[] }) {
  const [voted, setVoted] = useState<number>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the ids are its key
  useEffect(() => {
    void Promise.all(ids.map(loadSummary)).then(
      (all) => all.includes(null) || setVoted(all.filter((one) => one?.voted).length),
    );
  }, []);
  return <p class="card-line">{voted !== undefined && text("meeting.voted", { voted, all: ids.length })}</p>;
}
