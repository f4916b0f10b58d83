// The last step of a list import: totals before and after, and who is added, changed, or loses weight or role.
import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { roleText } from "../../../rules/role-names";
import type { Role } from "../../../rules/roles";
import { useStore } from "../../../store";
import { byOutcome, type Change, changesOf } from "./list-changes";
import type { ListPreview } from "./use-import-preview";

const text = messages<typeof import("../../../i18n/tables.en.json")>("tables");
const PAGE_SIZE = 20;

type Row = Schemas["ListRow"];
export type FormatWeight = (weight: string) => string;

interface Props {
  preview: ListPreview;
  /** The label of the totals row that counts people. */
  peopleLabel: string;
  /** Undefined where a list cannot give weights. */
  format: FormatWeight | undefined;
}

export function ChangeSummary({ preview: { change, rows }, peopleLabel, format }: Props) {
  const myId = useStore(account)?.id;
  const own = rows.find(({ userId, weight, weightBefore }) => userId && userId === myId && weight !== weightBefore);
  const { losing, changed, added } = byOutcome(rows);
  return (
    <section class="list-changes" aria-label={text("changes")}>
      {change && (
        <table>
          <thead>
            <tr>
              <th scope="col">{text("changes")}</th>
              <th scope="col">{text("changes.before")}</th>
              <th scope="col">{text("changes.after")}</th>
            </tr>
          </thead>
          <tbody>
            <Total
              name={peopleLabel}
              before={formatNumber(change.peopleBefore)}
              after={formatNumber(change.peopleAfter)}
            />
            {format && (
              <Total
                name={text("changes.total")}
                before={format(change.totalBefore)}
                after={format(change.totalAfter)}
              />
            )}
          </tbody>
        </table>
      )}
      {own && format && (
        <p>
          <strong>
            {text("changes.own", { before: format(own.weightBefore ?? "0"), after: format(own.weight ?? "0") })}
          </strong>
        </p>
      )}
      <ChangedPeople kind="losing" rows={losing} format={format} />
      <ChangedPeople kind="changed" rows={changed} format={format} />
      <ChangedPeople kind="added" rows={added} format={format} />
    </section>
  );
}

function Total({ name, before, after }: { name: string; before: string; after: string }) {
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>{before}</td>
      <td>{before === after ? after : <strong>{after}</strong>}</td>
    </tr>
  );
}

interface PeopleProps {
  kind: "losing" | "changed" | "added";
  rows: Row[];
  format: FormatWeight | undefined;
}

/** A collapsible list, open for losses and for up to five changes. New people are also in the table above. */
function ChangedPeople({ kind, rows, format = String }: PeopleProps) {
  const [shown, setShown] = useState(PAGE_SIZE);
  return rows.length === 0 ? null : (
    <details open={kind === "losing" || (kind === "changed" && rows.length <= 5)}>
      <summary class={kind === "losing" ? "error" : undefined}>
        {text(`changes.${kind}`, { number: rows.length })}
      </summary>
      <ul>
        {rows.slice(0, shown).map((row) => (
          <li key={`${row.number} ${row.person} ${row.name}`}>
            <strong dir="auto">{row.name ?? row.person}</strong>
            {(changesOf(row)?.map((one) => describe(one, format)) ?? detailsOf(row, format)).map((line) => (
              <span key={line}>{line}</span>
            ))}
          </li>
        ))}
      </ul>
      {rows.length > shown && (
        <Button
          kind="small"
          label={text("more", { number: rows.length - shown })}
          onClick={() => setShown(shown + 10 * PAGE_SIZE)}
        />
      )}
    </details>
  );
}

function describe({ field, before, after }: Change, format: FormatWeight): string {
  const show = (value: string) =>
    field === "weight" ? format(value) : field === "role" ? roleText(value as Role) : value.replaceAll("\n", ", ");
  const what = text(LABELS[field]);
  return before === ""
    ? text("changes.value", { what, after: show(after) })
    : text("changes.from", { what, before: show(before), after: show(after) });
}

const LABELS = {
  weight: "meaning.WEIGHT",
  role: "meaning.ROLE",
  name: "meaning.NAME",
  number: "meaning.MEMBER_NUMBER",
  postalAddress: "changes.address",
} as const;

function detailsOf({ weight, details }: Row, format: FormatWeight): string[] {
  const values = { weight, number: details?.number, postalAddress: details?.postalAddress };
  return (["weight", "number", "postalAddress"] as const).flatMap((field) => {
    const after = values[field];
    return after ? [describe({ field, before: "", after }, format)] : [];
  });
}
