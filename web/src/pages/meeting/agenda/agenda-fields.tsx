import { TextArea } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";
import { type AgendaValues, MAX_ITEMS, withLines } from "./agenda-values";
import { ItemFields } from "./item-fields";
import type { ItemValues } from "./item-values";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

/** The agenda as lines, and below it the settings of each item that was read from them. */
export function AgendaFields({ value, onChange }: { value: AgendaValues; onChange(value: AgendaValues): void }) {
  const { lines, items, removed } = value;
  const replace = (at: number, item: ItemValues) =>
    onChange({ lines, removed, items: items.map((one, i) => (i === at ? item : one)) });
  return (
    <>
      <TextArea
        name="items"
        label={text("agenda")}
        hint={text("agenda.hint")}
        rows={8}
        value={lines}
        required
        onInput={({ currentTarget }) => onChange(withLines(value, currentTarget.value))}
      />
      {items.length > 0 && (
        <ol class="cards">
          {items.slice(0, MAX_ITEMS).map((item, i) => (
            <li key={i} class="card">
              <ItemFields
                path={`items[${i}].`}
                label={text("numbered", { number: i + 1, title: item.title })}
                item={item}
                onChange={(changed) => replace(i, changed)}
              />
            </li>
          ))}
        </ol>
      )}
    </>
  );
}
