import { useState } from "preact/hooks";
import { usePerson, usePlatformSpace } from "../../api/lookups";
import { useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { Options } from "../../components/form/field";
import { EmptyState } from "../../components/list/empty-state";
import { FilterSelect } from "../../components/list/filter-select";
import { PagedList } from "../../components/list/paged-list";
import { Time } from "../../components/text/time";
import { messages } from "../../i18n/messages";
import { formatNumber } from "../../i18n/numbers";
import { roleText } from "../../rules/role-names";
import type { PageProps } from "../../shell/router";
import { OperatorLayout } from "./layout";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

const KINDS = [
  "ACCOUNT_SUSPENDED",
  "ACCOUNT_RESTORED",
  "SPACE_CLOSED",
  "SPACE_REOPENED",
  "LIMITS_CHANGED",
  "LISTING_CHANGED",
  "ROLE_CHANGED",
  "OPERATOR_APPOINTED",
  "OPERATOR_DISMISSED",
] as const;
type Kind = (typeof KINDS)[number];

/** The operators' audit log: their actions, and changes of roles. `?userId=` and `?spaceId=` filter it. */
export default function AuditLogPage({ query }: PageProps) {
  const about = { userId: query.get("userId") ?? undefined, spaceId: query.get("spaceId") ?? undefined };
  return <OperatorLayout part="log">{() => <AuditEntryList about={about} />}</OperatorLayout>;
}

function AuditEntryList({ about }: { about: { userId: string | undefined; spaceId: string | undefined } }) {
  const [kind, setKind] = useState<Kind | "">("");
  const [day, setDay] = useState("");
  const until = day === "" ? undefined : new Date(new Date(`${day}T00:00`).getTime() + 86_400_000).toISOString();
  const entries = useList("/api/v1/operator/audit-log", { query: { ...about, kind: kind || undefined, until } });
  const isFiltered = about.userId !== undefined || about.spaceId !== undefined;
  return (
    <>
      <div class="filters">
        <FilterSelect label={text("log.kind")} value={kind} onChange={setKind}>
          <option value="">{text("log.all")}</option>
          <Options of={KINDS} label={(one) => text(`kind.${one}`)} />
        </FilterSelect>
        <label class="field until">
          {text("log.until")}
          <input type="date" value={day} onChange={(event) => setDay(event.currentTarget.value)} />
        </label>
        {isFiltered && <ButtonLink label={text("log.everything")} href="/operator/audit-log" />}
      </div>
      <PagedList of={entries} empty={<EmptyState icon="search" title={text("log.none")} />}>
        {(entry) => <AuditEntryCard entry={entry} />}
      </PagedList>
    </>
  );
}

function AuditEntryCard({ entry }: { entry: Schemas["AuditEntry"] }) {
  const { kind, actorId, userId, spaceId, reason, details, recordedAt } = entry;
  const who = actorId === null ? text("platform") : "…";
  const actor = usePerson(actorId);
  const person = usePerson(userId);
  const space = usePlatformSpace(spaceId);
  return (
    <div class="card">
      <p>
        {text(`did.${kind}`, {
          who: actor?.displayName ?? who,
          whom: person?.displayName ?? "…",
          space: space?.name ?? "…",
          ...rolesIn(details),
        })}
      </p>
      {reason && <blockquote dir="auto">{reason}</blockquote>}
      {kind === "LIMITS_CHANGED" && <LimitChanges details={details} />}
      {kind === "LISTING_CHANGED" && <p>{text.find(details["placement"] ?? `official.${details["official"]}`)}</p>}
      <div class="facts">
        <Time at={recordedAt} />
      </div>
    </div>
  );
}

type Details = Readonly<Record<string, unknown>>;

function rolesIn(details: Details): { before: string; after: string } {
  const name = (role: unknown) => roleText.find(String(role)) ?? "…";
  return { before: name(details["before"]), after: name(details["after"]) };
}

const amountOf = (limit: string) => (/^\d+$/.test(limit) ? formatNumber(limit) : text("limits.platform"));

function LimitChanges({ details }: { details: Details }) {
  return (
    <ul>
      {Object.entries(details).map(([limit, value]) => {
        const [before = "", after = ""] = String(value).split(" -> ").map(amountOf);
        return (
          <li key={limit}>{text("limits.changed", { limit: text.find(`limits.${limit}`) ?? limit, before, after })}</li>
        );
      })}
    </ul>
  );
}
