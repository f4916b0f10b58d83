// The notes of the minutes. Only edited fields are sent, so chair and secretary can write at the same time.
import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { readDraft, useDraft } from "../../../components/form/drafts";
import { TextArea } from "../../../components/form/field";
import { FoldedFields } from "../../../components/form/folded-fields";
import { Form } from "../../../components/form/form";
import { toast } from "../../../components/overlay/toast";
import { messages } from "../../../i18n/messages";
import type { LiveMeeting } from "../core/use-meeting";
import { labelledVotes } from "./vote-labels";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

/** Texts by the names that the API gives its fields: `notes`, `items.<id>` and `declarations.<id>`. */
type Edits = Record<string, string>;

function notesRequest(edits: Edits) {
  const below = (prefix: string) =>
    Object.fromEntries(
      Object.entries(edits).flatMap(([name, value]) =>
        name.startsWith(prefix) ? [[name.slice(prefix.length), value]] : [],
      ),
    );
  const { notes } = edits;
  return { ...(notes !== undefined && { notes }), items: below("items."), declarations: below("declarations.") };
}

export function NotesForm({ live, onFinish }: { live: LiveMeeting; onFinish: (() => Promise<void>) | null }) {
  const { id, notes, items } = live.meeting;
  const draft = `minutes/${id}`;
  const [edits, setEdits] = useDraft<Edits>(draft, {});
  const store = async () => {
    if (Object.keys(edits).length > 0) {
      live.apply((await api.patch("/api/v1/meetings/{id}/notes", { path: { id }, body: notesRequest(edits) })).data);
      // Keeps what was typed while the request was under way.
      setEdits(
        Object.fromEntries(
          Object.entries(readDraft<Edits>(draft) ?? {}).filter(([name, value]) => value !== edits[name]),
        ),
      );
    }
  };
  const save = () => store().then(() => toast(text("saved")));
  const field = (name: string, label: string, stored: string, rows = 2) => (
    <TextArea
      key={name}
      name={name}
      label={label}
      rows={rows}
      value={edits[name] ?? stored}
      onInput={({ currentTarget }) => setEdits({ ...edits, [name]: currentTarget.value })}
    />
  );
  return (
    <Form
      action={text(onFinish ? "finish" : "save")}
      onSubmit={onFinish ? () => store().then(onFinish) : save}
      secondaryAction={onFinish && <ActionButton onPress={save}>{text("save")}</ActionButton>}
    >
      {field("notes", text("notes"), notes, 4)}
      {items.map((item, i) => (
        <FoldedFields key={item.id} title={text("item", { number: i + 1, title: item.text.title })}>
          {field(`items.${item.id}`, text("note"), item.note)}
          {labelledVotes(item).map(({ vote, label }) =>
            field(`declarations.${vote.proposalId}`, `${text("declaration")} (${label})`, vote.declaration),
          )}
        </FoldedFields>
      ))}
      {onFinish && <p class="hint">{text("finish.hint")}</p>}
    </Form>
  );
}
