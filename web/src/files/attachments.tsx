// Attaches files to a text area, by buttons, paste or drop, and lists the uploads in progress.
import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Schemas } from "../api/types";
import { messages } from "../i18n/messages";
import { insertAtCursor, toMarkdownReference } from "./markdown-references";
import { MissingFilesNotice } from "./missing-files-notice";
import { FileButton } from "./upload/file-button";
import { PendingAttachment } from "./upload/pending-attachment";
import { useBlockSubmit } from "./upload/use-block-submit";

const text = messages<typeof import("../i18n/files.en.json")>("files");

interface Props {
  spaceId: string;
  /** The element around the text area. */
  container: RefObject<HTMLElement>;
}

interface PendingFile {
  id: number;
  file: File;
}

const DOCUMENTS = "pdf docx dotx doc xlsx xltx xls pptx ppsx potx ppt odt ott ods ots odp otp odg txt csv tsv md";
const ACCEPTED = `image/*,.${DOCUMENTS.replaceAll(" ", ",.")}`;

let lastId = 0;

export default function Attachments({ spaceId, container }: Props) {
  const [chosen, setChosen] = useState<readonly PendingFile[]>([]);
  const [isSubmitBlocked, setSubmitBlocked] = useState(false);
  // A missing file that is uploaded again has the same key, so check again after each upload.
  const [finishedUploads, setSent] = useState(0);
  const list = useRef<HTMLUListElement>(null);
  const add = (files: Iterable<File>) => {
    const added = Array.from(files, (file) => ({ id: ++lastId, file }));
    setChosen((before) => [...before, ...added]);
  };
  usePastedOrDroppedFiles(container, add);
  useBlockSubmit(container, chosen.length > 0, () => {
    setSubmitBlocked(true);
    list.current?.querySelector<HTMLElement>("input, button")?.focus();
  });

  const finishAttachment = (id: number, upload: Schemas["Upload"] | null, alt: string) => {
    const area = container.current?.querySelector("textarea");
    if (upload && area) {
      insertAtCursor(area, toMarkdownReference(upload, alt));
      setSent((count) => count + 1);
    }
    const left = chosen.filter((one) => one.id !== id);
    setChosen((now) => now.filter((one) => one.id !== id));
    setSubmitBlocked(false);
    if (left.length === 0) {
      area?.focus();
    }
  };
  return (
    <div class="attach">
      <MissingFilesNotice key={finishedUploads} container={container} />
      {chosen.length > 0 && (
        <ul ref={list} aria-label={text("chosen")}>
          {chosen.map(({ id, file }, i) => (
            <li key={id}>
              <PendingAttachment
                file={file}
                spaceId={spaceId}
                isFirst={i === 0}
                onDone={(upload, alt) => finishAttachment(id, upload, alt)}
              />
            </li>
          ))}
        </ul>
      )}
      {isSubmitBlocked && (
        <p class="error" role="alert">
          {text("forgotten")}
        </p>
      )}
      <div class="row">
        <FileButton icon="picture" label={text("add")} accept={ACCEPTED} multiple onChoose={add} />
        <span class="camera">
          <FileButton icon="camera" label={text("photograph")} accept="image/*" capture="environment" onChoose={add} />
        </span>
      </div>
    </div>
  );
}

/** Copied text and tables also put a picture on the clipboard, which is ignored. */
function usePastedOrDroppedFiles(container: RefObject<HTMLElement>, add: (files: Iterable<File>) => void): void {
  const latest = useRef(add);
  latest.current = add;
  useEffect(() => {
    const element = container.current;
    if (element === null) {
      return;
    }
    const controller = new AbortController();
    const listen = <K extends "paste" | "dragover" | "dragleave" | "drop">(
      type: K,
      listener: (event: HTMLElementEventMap[K]) => void,
    ) => element.addEventListener(type, listener, { signal: controller.signal });
    const take = (event: Event, files: FileList | undefined) => {
      if (files?.length) {
        event.preventDefault();
        latest.current(files);
      }
    };
    listen("paste", (event) => {
      if (!event.clipboardData?.types.includes("text/plain")) {
        take(event, event.clipboardData?.files);
      }
    });
    listen("dragover", (event) => {
      if (event.dataTransfer?.types.includes("Files")) {
        event.preventDefault();
        element.classList.add("dropping");
      }
    });
    listen("dragleave", () => element.classList.remove("dropping"));
    listen("drop", (event) => {
      element.classList.remove("dropping");
      take(event, event.dataTransfer?.files);
    });
    return () => controller.abort();
  }, [container]);
}
