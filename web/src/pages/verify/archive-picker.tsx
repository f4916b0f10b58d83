import type { ArchiveSource } from "../../audit/verify/files/archive";
import { useId } from "../../components/form/use-id";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** A file input for a vote's or meeting's archive: its ZIP file, or all of its unpacked files. */
export function ArchivePicker({ onPick }: { onPick(source: ArchiveSource): void }) {
  const id = useId();
  const pick = (files: File[]) => files[0] && onPick(files.length === 1 ? files[0] : files);
  return (
    <div class="field">
      <label for={id}>{text("file.choose")}</label>
      <span class="hint" id={`${id}-hint`}>
        {text("file.choose.hint")}
      </span>
      <input
        id={id}
        type="file"
        multiple
        aria-describedby={`${id}-hint`}
        onChange={({ currentTarget }) => pick([...(currentTarget.files ?? [])])}
      />
    </div>
  );
}
