import { useRef, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { useDraft } from "../../../components/form/drafts";
import { Field, Options, Select, TextArea } from "../../../components/form/field";
import { FoldedFields } from "../../../components/form/folded-fields";
import { Form, type FormValues } from "../../../components/form/form";
import { LanguageSelect } from "../../../components/form/language-select";
import { UndoNotice } from "../../../components/list/undo-notice";
import { messages } from "../../../i18n/messages";
import { requireWeight } from "../../../i18n/weight-input";
import { roleText } from "../../../rules/role-names";
import { assignableRoles, type Role } from "../../../rules/roles";
import { ListField } from "../list-import/list-field";
import { type PreviewedList, useImportPreview } from "../list-import/use-import-preview";
import type { ManagedSpace } from "../managed-space";
import { InvitationsPreview } from "./invitations-preview";

const text = messages<typeof import("../../../i18n/manage-invitations.en.json")>("manage-invitations");
const MAX_ROWS = 5_000;

/** The form that invites people: one field takes an e-mail address, a pasted list or a file, and a preview follows. */
export function InviteForm({ managed, onSent }: { managed: ManagedSpace; onSent(): void }) {
  const [typed, setTyped, forgetDraft] = useDraft(`invite/${managed.space.id}`, "");
  const [file, setFile] = useState<File | null>(null);
  const [result, setResult] = useState<Schemas["InvitationList"] | null>(null);
  const { list, loadPreview, clear } = useImportPreview("list");
  const previewed = useRef<Schemas["InvitationListRequest"]>({ file: "", role: "MEMBER" });
  const path = { idOrSlug: managed.space.slug };
  const addressless = !managed.space.token;
  const resetPreview = () => {
    clear();
    setResult(null);
  };
  const showPreview = ({ role = "MEMBER", weight = "", message = "", locale = "" }: FormValues) =>
    loadPreview(file ?? typed, async (content, { corrections = [], ...query }) => {
      // Reloads the space, because an answer to the preview's questions may have changed its weight decimals.
      const scale = weight === "" ? managed.space : (await api.get("/api/v1/spaces/{idOrSlug}", { path })).data;
      const offer = {
        role: role as Role,
        ...(weight && { weight: requireWeight("weight", weight, scale) }),
        message,
        locale,
      };
      const body = { file: content, corrections, ...offer };
      const { data } = await api.post("/api/v1/spaces/{idOrSlug}/invitation-lists/preview", {
        path,
        query: { ...query, addressless, update: true, rows: MAX_ROWS },
        body,
      });
      previewed.current = body;
      return data;
    });
  const send = async ({ parseOptions: { corrections = [], ...reading }, preview }: PreviewedList) => {
    const query = {
      ...reading,
      addressless,
      update: true,
      skipInvalid: preview.leftOut.some(({ invalid }) => invalid),
    };
    const body = { ...previewed.current, corrections };
    setResult((await api.post("/api/v1/spaces/{idOrSlug}/invitation-lists", { path, query, body })).data);
    clear();
    setFile(null);
    // Keep a list with invalid rows, so that it can be corrected. Resending it creates no duplicates.
    if (file === null && !query.skipInvalid) {
      setTyped("");
      forgetDraft();
    }
    onSent();
  };
  const choose = (next: File | null) => {
    setFile(next);
    resetPreview();
  };
  return (
    <>
      {result && <UndoNotice>{summary(result)}</UndoNotice>}
      <div onInput={resetPreview}>
        <Form action={text("look")} onSubmit={showPreview}>
          <ListField
            name="list"
            label={text("who")}
            hint={text("who.hint")}
            typed={typed}
            onType={setTyped}
            file={file}
            onFile={choose}
          />
          <LanguageSelect label={text("language")} />
          <FoldedFields title={text("more")}>
            <Select name="role" label={text("role")}>
              <Options of={assignableRoles(managed.role)} label={roleText} />
            </Select>
            <TextArea name="message" label={text("message")} maxLength={1000} />
            {!managed.space.token && <Field name="weight" label={text("weight")} inputMode="decimal" dir="ltr" />}
          </FoldedFields>
        </Form>
      </div>
      {list && <InvitationsPreview list={list} space={managed.space} onSubmit={() => send(list)} onInvited={onSent} />}
    </>
  );
}

/** Describes the outcome of an import, omitting counts of zero. */
function summary(result: Schemas["InvitationList"]): string {
  const { invited, added = 0, updated = 0, alreadyInvited, alreadyMembers } = result;
  return [
    (invited > 0 || added + updated + alreadyInvited + alreadyMembers === 0) &&
      text("done.invited", { count: invited }),
    added > 0 && text("done.added", { number: added }),
    updated > 0 && text("done.updated", { number: updated }),
    alreadyInvited > 0 && text("done.already-invited", { count: alreadyInvited }),
    alreadyMembers > 0 && text("done.already-members", { count: alreadyMembers }),
  ]
    .filter(Boolean)
    .join(" ");
}
