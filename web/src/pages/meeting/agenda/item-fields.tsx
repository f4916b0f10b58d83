import { useRef } from "preact/hooks";
import { Options, Select } from "../../../components/form/field";
import { lazy } from "../../../components/loading/lazy";
import { messages } from "../../../i18n/messages";
import type { MemberRegister } from "../register/use-register";
import { ITEM_KINDS, type ItemKind, kindOf, withItemKind } from "./item-kinds";
import type { ItemValues } from "./item-values";
import { useSpaceFacts } from "./with-space-facts";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

const ItemDetails = lazy(() => import("./item-details"), ["editor", "meeting-officers", "rules"], null, "at-once");

interface Props<T> {
  /** The prefix of the field names, such as "items[2].". */
  path: string;
  /** The label of the menu that selects the kind of vote. */
  label: string;
  item: T;
  /** The meeting's member register. If given, invitees who have not joined can be excluded from the vote too. */
  register?: MemberRegister | undefined;
  onChange(item: T): void;
}

/** The form of one agenda item: its kind of vote and that vote's fields. Must be inside `WithSpaceFacts`. */
export function ItemFields<T extends ItemValues>(props: Props<T>) {
  const { path, label, item, register } = props;
  const { settings } = useSpaceFacts();
  // File uploads call `change` when they finish, so it must read the latest props to keep newer edits.
  const latest = useRef(props);
  latest.current = props;
  const change = (changed: Partial<ItemValues>) =>
    latest.current.onChange({ ...latest.current.item, ...changed, isEdited: true });
  const kind = kindOf(item, settings);
  return (
    <div class="stack tight item-fields">
      <Select
        name={`${path}kind`}
        label={label}
        value={kind ?? ""}
        onChange={({ currentTarget }) => change(withItemKind(item, currentTarget.value as ItemKind, settings))}
      >
        {kind === null && <option value="">{writeText("rules.other")}</option>}
        <Options of={ITEM_KINDS} label={(one) => text(`kind.${one}`)} />
      </Select>
      <ItemDetails {...{ path, item, register, change }} />
    </div>
  );
}
