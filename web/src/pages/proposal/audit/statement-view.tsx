import type { Statement } from "../../../audit/statement/statement";
import { intlFormatter } from "../../../i18n/intl-cache";
import { messages } from "../../../i18n/messages";
import { countRows, remarksOf, type StatementRow, trustRows, waiverRows } from "./statement-rows";

const text = messages<typeof import("../../../i18n/verdict.en.json")>("verdict");

/** Formats a time with year and zone, because a saved report is read later and elsewhere. */
export const formatMoment = (time: unknown): string =>
  intlFormatter("DateTimeFormat", { dateStyle: "medium", timeStyle: "long" }).format(new Date(String(time)));

/** The numbers of a verified vote, and how much of its weight must be taken on trust. */
export default function StatementView({ statement, blockTime }: { statement: Statement; blockTime?: unknown }) {
  const { title, result, platform } = statement;
  const [from = "", to = "", block] = [result.startsAt, result.endsAt, blockTime].map((time) =>
    typeof time === "string" ? formatMoment(time) : undefined,
  );
  return (
    <div class="stack">
      <RowList
        rows={[
          { label: text("question"), value: title },
          { label: text("period"), value: text("period.value", { from, to }) },
          ...(block ? [{ label: text("balances"), value: block }] : []),
          ...countRows(statement),
          ...trustRows(statement),
          ...waiverRows(statement),
        ]}
      />
      {remarksOf(statement).map((remark) => (
        <p key={remark}>{remark}</p>
      ))}
      {platform.weight > 0n && !statement.officers?.desk && <p>{`${text("explain")} ${text("no-keys")}`}</p>}
    </div>
  );
}

export function RowList({ rows }: { rows: readonly StatementRow[] }) {
  return (
    <dl class="statement">
      {rows.map(({ label, value, isPart }) => (
        <div key={label} class={isPart ? "part" : undefined}>
          <dt>{label}</dt>
          <dd dir="auto">{value}</dd>
        </div>
      ))}
    </dl>
  );
}
