import "../../common";
import { useState } from "preact/hooks";
import { useGet, useList } from "../../api/use";
import { Select } from "../../parts/form/field";
import { useBack } from "../../parts/loading/back";
import { Show } from "../../parts/loading/loaded";
import { Skeleton } from "../../parts/loading/skeleton";
import { Section } from "../../parts/page/page";
import { toast } from "../../parts/window/toast";
import { formatter } from "../../words/formats";
import { explain } from "../../words/problems";
import { words } from "../../words/words";
import { Settings } from "../settings/frame";
import { Kinds } from "./kinds";
import { type Preferences, usePreferences } from "./preferences";

const text = words<typeof import("../../words/notification-settings.en.json")>("notification-settings");

/** How I am told of what: by kind, for all spaces or for one, and when the daily summary comes. */
export default function NotificationSettings() {
  return <Settings part="notifications">{() => <Loaded />}</Settings>;
}

function Loaded() {
  const { etag, ...loaded } = useGet("/api/v1/notifications/preferences");
  // Links in mails end mails of a kind, in another tab.
  useBack(loaded.again);
  return (
    <Show of={loaded} waiting={<Skeleton rows={6} />}>
      {(preferences) => <Editor read={preferences} tag={etag} again={loaded.again} />}
    </Show>
  );
}

function Editor({ read, tag, again }: { read: Preferences; tag: string | null; again(): void }) {
  const [spaceId, setSpaceId] = useState<string | null>(null);
  const { preferences, state, change } = usePreferences(read, tag, (problem) => {
    toast(explain(problem), "danger");
    again();
  });
  return (
    <>
      <div class="scope-choice">
        <SpaceChoice chosen={spaceId} onChoose={setSpaceId} />
        <p role="status" class="quiet small">
          {state !== "idle" && text(state)}
        </p>
      </div>
      <Kinds preferences={preferences} spaceId={spaceId} onChange={change} />
      {spaceId === null && (
        <Section title={text("summary")}>
          <p class="quiet">{text("summary.hint")}</p>
          <SummaryHour
            hour={preferences.summaryHour}
            onChoose={(summaryHour) => change({ ...preferences, summaryHour })}
          />
        </Section>
      )}
    </>
  );
}

function SpaceChoice({ chosen, onChoose }: { chosen: string | null; onChoose(id: string | null): void }) {
  const spaces = useList("/api/v1/users/me/spaces");
  if (!spaces.data?.length) {
    return null;
  }
  return (
    <Select name="space" label={text("for")} onChange={({ currentTarget }) => onChoose(currentTarget.value || null)}>
      <option value="" selected={chosen === null}>
        {text("for.all")}
      </option>
      {spaces.data.map(({ space }) => (
        <option key={space.id} value={space.id} selected={chosen === space.id}>
          {space.name}
        </option>
      ))}
    </Select>
  );
}

function SummaryHour({ hour, onChoose }: { hour: number; onChoose(hour: number): void }) {
  const clock = formatter("DateTimeFormat", { hour: "numeric", minute: "2-digit", timeZone: "UTC" });
  return (
    <Select
      name="summaryHour"
      label={text("summary.hour")}
      hint={<a href="/me/settings">{text("summary.zone")}</a>}
      onChange={({ currentTarget }) => onChoose(Number(currentTarget.value))}
    >
      {Array.from({ length: 24 }, (_, one) => (
        <option key={one} value={one} selected={one === hour}>
          {clock.format(Date.UTC(2000, 0, 1, one))}
        </option>
      ))}
    </Select>
  );
}
