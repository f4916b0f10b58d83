import "../../chunks/item";
import { api } from "../../../api/client";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { useDraft } from "../../../components/form/drafts";
import { Field } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { ignoreEnter } from "../../../components/form/ignore-enter";
import { toast } from "../../../components/overlay/toast";
import { messages } from "../../../i18n/messages";
import { TEXT_LIMITS, throwIfInvalid, validateLength } from "../../write/validation";
import { ItemFields } from "../agenda/item-fields";
import {
  type ItemValues,
  itemFormField,
  itemRequest,
  newItem,
  rethrowWithFormFields,
  type SpaceFacts,
  validateItem,
  withQuorum,
} from "../agenda/item-values";
import { upgradedItem } from "../agenda/older-drafts";
import { SpaceFactsContext, WithSpaceFacts } from "../agenda/with-space-facts";
import type { Meeting } from "../core/types";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

interface Props {
  meeting: Meeting;
  onAdded(meeting: Meeting): void;
}

/** The form that adds an agenda item after the meeting's notice was sent. */
export default function AddItem({ meeting: { id, spaceId, details }, onAdded }: Props) {
  const keyOf = useIdempotencyKey();
  const [kept, setItem, clear] = useDraft(`item/${id}`, newItem(""));
  const add = async (item: ItemValues, facts: SpaceFacts) => {
    throwIfInvalid([validateLength("title", item.title, TEXT_LIMITS.title), ...validateItem(item, "")]);
    const body = itemRequest(item, facts);
    const { data } = await api
      .post("/api/v1/meetings/{id}/items", { path: { id }, body, key: keyOf(body) })
      .catch(rethrowWithFormFields(itemFormField));
    clear();
    toast(text("add-item.done", { number: data.items.at(-1)?.number ?? data.items.length }));
    onAdded(data);
  };
  return (
    <WithSpaceFacts spaceId={spaceId}>
      {(facts) => {
        const item = upgradedItem(kept, facts);
        return (
          <Form action={text("add-item")} onSubmit={() => add(item, facts)} takesFocus>
            <Field
              name="title"
              label={writeText("title")}
              value={item.title}
              required
              onKeyDown={ignoreEnter}
              onInput={({ currentTarget }) => setItem({ ...item, title: currentTarget.value })}
            />
            <SpaceFactsContext.Provider value={withQuorum(facts, details.quorum ?? undefined)}>
              <ItemFields path="" label={writeText("template")} item={item} onChange={setItem} />
            </SpaceFactsContext.Provider>
          </Form>
        );
      }}
    </WithSpaceFacts>
  );
}
