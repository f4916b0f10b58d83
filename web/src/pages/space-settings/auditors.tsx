import { useState } from "preact/hooks";
import { useRecentSpaceOverview } from "../../api/space-overview";
import { Field } from "../../components/form/field";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { localZone } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { AuditorLinks } from "../proposal/audit/links/auditor-links";
import { fromZonedInput, toInstant, toZonedInput } from "../write/time/time-zone";
import { SpaceSettingsLayout } from "./layout";

const text = messages<typeof import("../../i18n/auditor.en.json")>("auditor");

const DAY_MS = 86_400_000;

/** The page on which admins create an auditor's link for a period, and revoke the space's auditor links. */
export default function AuditorsPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="auditors" isList>
      {({ space }) => <InSpaceZone spaceId={space.id} />}
    </SpaceSettingsLayout>
  );
}

function InSpaceZone({ spaceId }: { spaceId: string }) {
  return (
    <Await of={useRecentSpaceOverview(spaceId)} fallback={<Skeleton />}>
      {({ settings }) => <PeriodLinks spaceId={spaceId} zone={settings.settings.voting?.timeZone ?? localZone()} />}
    </Await>
  );
}

function PeriodLinks({ spaceId, zone }: { spaceId: string; zone: string }) {
  const dayOf = (at: number) => toZonedInput(new Date(at), zone).slice(0, 10);
  const [days, setDays] = useState({ first: dayOf(Date.now() - 365 * DAY_MS), last: dayOf(Date.now()) });
  const isValidPeriod = Object.values(days).every((day) => /^2\d{3}-/.test(day)) && days.first <= days.last;
  const startOf = (day: string, offsetMillis = 0) =>
    toInstant(fromZonedInput(new Date(Date.parse(day) + offsetMillis).toISOString().slice(0, 16), zone));
  return (
    <div class="stack">
      <div class="row">
        {(["first", "last"] as const).map((name) => (
          <Field
            key={name}
            type="date"
            name={name}
            label={text(`period.${name}`)}
            defaultValue={days[name]}
            onInput={({ currentTarget }) => setDays({ ...days, [name]: currentTarget.value })}
          />
        ))}
      </div>
      {!isValidPeriod && <p class="error">{text("period.wrong")}</p>}
      <AuditorLinks
        spaceId={spaceId}
        zone={zone}
        scope={isValidPeriod ? { from: startOf(days.first), until: startOf(days.last, DAY_MS) } : null}
      />
    </div>
  );
}
