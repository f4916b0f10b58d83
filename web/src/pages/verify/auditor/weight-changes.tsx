import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { PagedList } from "../../../components/list/paged-list";
import { Section } from "../../../components/page/page";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { daysOf } from "../../proposal/audit/links/audit-period";
import type { Audit } from "./audit-api";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");

/** Lists the weight changes in the period that an auditor's link covers. */
export function WeightChanges({ audit: { auditorLink, period, space } }: { audit: Audit }) {
  const changes = useList("/api/v1/auditor-link/weight-changes", { auditorLink });
  return (
    <Section title={text("changes")}>
      <div class="stack">
        <p>{text("changes.word", daysOf(period, space.timeZone))}</p>
        <PagedList of={changes} empty={<p class="quiet">{text("changes.none")}</p>}>
          {(change) => <Change {...change} zone={space.timeZone ?? undefined} />}
        </PagedList>
      </div>
    </Section>
  );
}

function Change(change: Schemas["AuditedWeightChange"] & { zone: string | undefined }) {
  const { name, byName, byVote, before, after, changedAt, zone } = change;
  const weights = { before: formatWeight(before ?? "0", change), after: formatWeight(after, change) };
  return (
    <div class="card">
      <p>
        <strong dir="auto">{name ?? text("unnamed")}</strong>
      </p>
      <p>{text(before === null ? "changes.joined" : "changes.set", weights)}</p>
      <p class="facts">
        <time dateTime={changedAt}>{formatTime(new Date(changedAt), zone)}</time>
        <span>{byVote ? text("changes.by-vote") : text("changes.by", { name: byName ?? text("unnamed") })}</span>
      </p>
    </div>
  );
}
