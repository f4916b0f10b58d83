// The unfiltered list of a space: what is open, what is upcoming, and what is past.
import { useEffect, useState } from "preact/hooks";
import { loadSummary } from "../../api/summaries";
import { Icon } from "../../components/picture/icon";
import { RelativeTime, Time } from "../../components/text/time";
import { VoteCard } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";
import { type Entry, type MeetingEntry, SECTIONS } from "./entries";

const text = messages<typeof import("../../i18n/space.en.json")>("space");
const common = messages<typeof import("../../i18n/common.en.json")>("common");

export function EntrySections({ entries, isMember }: { entries: readonly Entry[]; isMember: boolean }) {
  return (
    <>
      {SECTIONS.filter((name) => entries.some(({ section }) => section === name)).map((name) => (
        <section key={name} class="entries">
          <h2>{name === "past" ? text("past") : common(`state.${name}`)}</h2>
          <ul class="cards rows">
            {entries
              .filter(({ section }) => section === name)
              .map((entry) => (
                <li key={entry.id}>
                  {"vote" in entry ? (
                    <VoteCard {...entry.vote} hidesState={name !== "past"} saysNotVoted={isMember} />
                  ) : (
                    <MeetingRow {...entry} isMember={isMember} />
                  )}
                </li>
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function MeetingRow({ id, title, section, at, isPostal, openVotes, isMember }: MeetingEntry & { isMember: boolean }) {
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
