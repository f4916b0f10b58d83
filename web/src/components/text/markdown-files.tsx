// Uploaded pictures and documents inside rendered Markdown.
import type { ComponentChildren } from "preact";
import { useContext, useState } from "preact/hooks";
import { language } from "../../i18n/language";
import { loadMessages, messages } from "../../i18n/messages";
import { formatSize } from "../../i18n/numbers";
import { FileAccessContext, useFileUrl } from "../file/file-access";
import { useLazyDialog } from "../overlay/use-lazy-dialog";
import { Icon } from "../picture/icon";
import { Picture } from "../picture/picture";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

/** Loads the messages that a lazy dialog needs. */
async function withMessages<T>(file: Promise<T>): Promise<T> {
  await loadMessages(["files"], language());
  return file;
}

/** Pressing the picture opens it in a lightbox. */
export function MarkdownPicture({ of, alt }: { of: string; alt: string }) {
  const [Large, open, close] = useLazyDialog(() =>
    withMessages(import("../picture/lightbox")).then((file) => file.Lightbox),
  );
  const [isRemoved, remove] = useState(false);
  return isRemoved ? (
    <Removed />
  ) : (
    <>
      <button type="button" class="enlarge" title={text("enlarge")} onClick={open}>
        <Picture of={of} alt={alt} />
      </button>
      {Large && <Large of={of} alt={alt} onClose={close} onRemoved={() => remove(true)} />}
    </>
  );
}

interface FileProps {
  of: string;
  /** The link's title: "48213 bytes". */
  note: string | null | undefined;
  /** The link's text. */
  name: string;
  children: ComponentChildren;
}

/** A document to download, with its size. Moderators can remove it. */
export function MarkdownFileLink({ of, note, name, children }: FileProps) {
  const address = useFileUrl(of, "files");
  const canRemove = useContext(FileAccessContext).remove !== undefined;
  const [RemoveDialog, open, close] = useLazyDialog(() =>
    withMessages(import("../file/remove-file")).then((file) => file.RemoveFileDialog),
  );
  const [isRemoved, remove] = useState(false);
  const bytes = /^(\d{1,9}) bytes$/.exec(note ?? "")?.[1];
  return isRemoved ? (
    <Removed />
  ) : (
    <>
      <a class="file" href={address ? address.path + address.query : undefined} download="">
        <Icon name="download" />
        <span>
          {children}
          {bytes && <span class="quiet"> {formatSize(Number(bytes))}</span>}
        </span>
      </a>
      {canRemove && (
        <button type="button" class="icon-button" aria-label={text("remove-file", { name })} onClick={open}>
          <Icon name="close" />
        </button>
      )}
      {RemoveDialog && <RemoveDialog of={of} name={name} onClose={close} onRemoved={() => remove(true)} />}
    </>
  );
}

function Removed() {
  return <span class="quiet">{text("file.missing")}</span>;
}
