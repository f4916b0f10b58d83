import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { saveFile } from "../../components/file/save-file";
import { ActionButton } from "../../components/form/action-button";
import { Form } from "../../components/form/form";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";
import { ListField } from "./list-import/list-field";
import { useImportPreview } from "./list-import/use-import-preview";
import type { ManagedSpace } from "./managed-space";
import { WeightsPreview } from "./weights/weights-preview";

const text = messages<typeof import("../../i18n/manage-weights.en.json")>("manage-weights");
const MAX_ROWS = 50_000;

/** The settings page that sets many members' weights: export the list, edit it, preview it and import it. */
export default function WeightsPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="weights">
      {(managed) => <WeightImport managed={managed} />}
    </SpaceSettingsLayout>
  );
}

function WeightImport({ managed }: { managed: ManagedSpace }) {
  const [typed, setTyped] = useState("");
  const [file, setFile] = useState<File | null>(null);
  const { list, loadPreview, clear } = useImportPreview("list");
  const path = { idOrSlug: managed.space.slug };
  const showPreview = () => {
    clear();
    return loadPreview(file ?? typed, async (content, { corrections = [], ...reading }) => {
      const body = { file: content, corrections };
      // Request all rows, because the page needs every change to apply and to undo it.
      const query = { ...reading, addressless: true, rows: MAX_ROWS };
      return (await api.post("/api/v1/spaces/{idOrSlug}/weights/preview", { path, query, body })).data;
    });
  };
  const onListInput = (next: string) => {
    setTyped(next);
    clear();
  };
  const choose = (next: File | null) => {
    setFile(next);
    clear();
  };
  const save = async (format: "xlsx" | "csv") => {
    saveFile(await api.file("/api/v1/spaces/{idOrSlug}/members/export", { path, query: { format } }));
  };
  return (
    <div class="stack">
      <p class="row">
        {(["xlsx", "csv"] as const).map((format) => (
          <ActionButton key={format} kind="small" onPress={() => save(format)}>
            {text(`get.${format}`)}
          </ActionButton>
        ))}
        <a href={`/s/${managed.space.slug}/settings/about`}>{text("unit")}</a>
      </p>
      <Form action={text("look")} onSubmit={showPreview}>
        <ListField
          name="list"
          label={text("list")}
          hint={text("list.hint")}
          typed={typed}
          onType={onListInput}
          file={file}
          onFile={choose}
        />
      </Form>
      {list && <WeightsPreview list={list} space={managed.space} />}
    </div>
  );
}
