import { useState } from "preact/hooks";
import { useGet, useList } from "../../../api/queries";
import { Options, Select } from "../../../components/form/field";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { useOnPageReturn } from "../../../components/loading/use-on-page-return";
import { toast } from "../../../components/overlay/toast";
import { Section } from "../../../components/page/page";
import { describeError } from "../../../i18n/errors";
import { intlFormatter } from "../../../i18n/intl-cache";
import { messages } from "../../../i18n/messages";
import { AccountSettingsLayout } from "../settings/layout";
import { PreferenceTable } from "./preference-table";
import { type Preferences, usePreferences } from "./preferences";

const text = messages<typeof import("../../../i18n/notification-settings.en.json")>("notification-settings");

/** The settings page for notifications: by kind, for all spaces or for one, and the hour of the daily summary. */
export default function NotificationSettingsPage() {
  return <AccountSettingsLayout part="notifications">{() => <PreferencesLoader />}</AccountSettingsLayout>;
}

function PreferencesLoader() {
  const { etag, ...loaded } = useGet("/api/v1/notifications/preferences");
  // Reload, because an unsubscribe link may have changed the preferences in another tab.
  useOnPageReturn(loaded.reload);
  return (
    <Await of={loaded} fallback={<Skeleton rows={6} />}>
      {(preferences) => <PreferencesEditor read={preferences} tag={etag} reload={loaded.reload} />}
    </Await>
  );
}

function PreferencesEditor({ read, tag, reload }: { read: Preferences; tag: string | null; reload(): void }) {
  const [spaceId, setSpaceId] = useState<string | null>(null);
  const { preferences, state, change } = usePreferences(read, tag, (problem) => {
    toast(describeError(problem), "danger");
    reload();
  });
  return (
    <>
      <div class="scope-choice">
        <SpaceSelect chosen={spaceId} onChoose={setSpaceId} />
        <p role="status" class="quiet small">
          {state !== "idle" && text(state)}
        </p>
      </div>
      <PreferenceTable preferences={preferences} spaceId={spaceId} onChange={change} />
      {spaceId === null && (
        <Section title={text("summary")}>
          <SummaryHourSelect
            hour={preferences.summaryHour}
            onChoose={(summaryHour) => change({ ...preferences, summaryHour })}
          />
        </Section>
      )}
    </>
  );
}

function SpaceSelect({ chosen, onChoose }: { chosen: string | null; onChoose(id: string | null): void }) {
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

function SummaryHourSelect({ hour, onChoose }: { hour: number; onChoose(hour: number): void }) {
  const clock = intlFormatter("DateTimeFormat", { hour: "numeric", minute: "2-digit", timeZone: "UTC" });
  return (
    <Select
      name="summaryHour"
      label={text("summary.hour")}
      hint={<a href="/me/settings">{text("summary.zone")}</a>}
      onChange={({ currentTarget }) => onChoose(Number(currentTarget.value))}
    >
      <Options of={[...Array(24).keys()]} selected={hour} label={(one) => clock.format(Date.UTC(2000, 0, 1, one))} />
    </Select>
  );
}
