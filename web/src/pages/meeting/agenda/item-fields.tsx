import { Checkbox } from "../../../components/form/checkbox";
import { Field, Select, TextArea } from "../../../components/form/field";
import { FoldedFields } from "../../../components/form/folded-fields";
import { messages } from "../../../i18n/messages";
import { ITEM_KINDS, type ItemValues, withItemKind } from "./item-values";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

interface Props {
  /** The beginning of the fields' names. */
  path: string;
  /** The label of the menu. */
  label: string;
  item: ItemValues;
  onChange(item: ItemValues): void;
}

/** The kind of an item's vote, its candidates, and its folded text and rules. */
export function ItemFields({ path, label, item, onChange }: Props) {
  const { kind } = item;
  const change = (changed: Partial<ItemValues>) => onChange({ ...item, ...changed });
  const checkbox = (name: "secret" | "ofPresent" | "needsMajority", caption: string) => (
    <Checkbox name={path + name} label={caption} isOn={item[name]} onChange={(isOn) => change({ [name]: isOn })} />
  );
  const elects = kind === "election";
  const hasRules = kind !== "heading" && kind !== "kept";
  return (
    <div class="stack tight">
      <Select
        name={`${path}system`}
        label={label}
        value={kind}
        onChange={({ currentTarget }) => onChange(withItemKind(item, currentTarget.value as ItemValues["kind"]))}
      >
        {item.kept && <option value="kept">{writeText("rules.other")}</option>}
        {ITEM_KINDS.map((one) => (
          <option key={one} value={one}>
            {text(`kind.${one}`)}
          </option>
        ))}
      </Select>
      {elects && (
        <>
          <TextArea
            name={`${path}choices`}
            label={text("candidates")}
            value={item.candidates}
            onInput={({ currentTarget }) => change({ candidates: currentTarget.value })}
          />
          <Field
            name={`${path}seats`}
            label={writeText("seats")}
            type="number"
            value={item.seats}
            onInput={({ currentTarget }) => change({ seats: currentTarget.value })}
          />
          {checkbox("secret", writeText("secret.on"))}
        </>
      )}
      <FoldedFields title={hasRules ? text("item.more") : writeText("body.add")}>
        <TextArea
          name={`${path}body`}
          label={writeText("body")}
          value={item.body}
          onInput={({ currentTarget }) => change({ body: currentTarget.value })}
        />
        {hasRules && (
          <div class="stack tight">
            {elects
              ? checkbox("needsMajority", writeText("election.majority"))
              : checkbox("secret", writeText("secret.on"))}
            {(!elects || item.needsMajority) && checkbox("ofPresent", text("of-present"))}
          </div>
        )}
      </FoldedFields>
    </div>
  );
}
