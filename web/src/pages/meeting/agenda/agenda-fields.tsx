import { useMemo } from "preact/hooks";
import { Button } from "../../../components/form/button";
import { TextArea } from "../../../components/form/field";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import type { MemberRegister } from "../register/use-register";
import { readAgenda } from "./agenda-lines";
import { type AgendaItem, type AgendaValues, MAX_ITEMS, withAgendaText } from "./agenda-values";
import { ItemFields } from "./item-fields";
import { useSpaceFacts } from "./with-space-facts";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

interface Props {
  value: AgendaValues;
  register: MemberRegister | undefined;
  onChange(value: AgendaValues): void;
}

/** The agenda's text area, the lines that were not read as items, and the settings of each item. */
export function AgendaFields({ value, register, onChange }: Props) {
  const facts = useSpaceFacts();
  const { lines, taken, items } = value;
  const { leftOut, joined } = useMemo(() => readAgenda(lines, taken), [lines, taken]);
  const replace = (item: AgendaItem) =>
    onChange({ ...value, items: items.map((one) => (one.key === item.key ? item : one)) });
  const makeItemOfLine = (line: string) =>
    onChange(withAgendaText({ ...value, taken: [...taken, line] }, lines, facts));
  return (
    <>
      <TextArea
        name="items"
        label={text("agenda")}
        hint={text("agenda.hint")}
        rows={6}
        value={lines}
        required
        onInput={({ currentTarget }) => onChange(withAgendaText(value, currentTarget.value, facts))}
      />
      {leftOut.length > 0 && (
        <Notice>
          <p>{text("lines.left-out")}</p>
          <UnparsedLines of={leftOut} onTake={makeItemOfLine} />
        </Notice>
      )}
      {joined.length > 0 && (
        <Disclosure title={text("lines.joined", { number: joined.length })}>
          {() => <UnparsedLines of={joined} onTake={makeItemOfLine} />}
        </Disclosure>
      )}
      {items.length > 0 && (
        <div>
          {items.some(({ stored }) => !stored) && <p class="quiet small">{text("agenda.guessed")}</p>}
          <ol class="agenda-items">
            {items.slice(0, MAX_ITEMS).map((item, i) => (
              <li key={item.key}>
                <ItemFields
                  path={`items[${i}].`}
                  label={text("numbered", { number: item.number, title: item.title })}
                  {...{ item, register }}
                  onChange={replace}
                />
              </li>
            ))}
          </ol>
        </div>
      )}
    </>
  );
}

function UnparsedLines({ of, onTake }: { of: readonly string[]; onTake(line: string): void }) {
  return (
    <ul class="roll loose-lines">
      {[...new Set(of)].map((line) => (
        <li key={line}>
          <bdi>{line}</bdi>
          <Button
            kind="small"
            label={text("lines.take")}
            aria-label={`${text("lines.take")}: ${line}`}
            onClick={() => onTake(line)}
          />
        </li>
      ))}
    </ul>
  );
}
