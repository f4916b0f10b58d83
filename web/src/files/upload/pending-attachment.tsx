// One attachment while it uploads. For a picture, the author enters the alternative text in the meantime.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { Button } from "../../components/form/button";
import { useId } from "../../components/form/use-id";
import { Icon } from "../../components/picture/icon";
import { messages } from "../../i18n/messages";
import { Thumbnail } from "../thumbnail";
import { ATTACHMENT_LIMITS } from "./shrink";
import { UploadProgress } from "./upload-progress";
import { useUpload } from "./use-upload";

const text = messages<typeof import("../../i18n/files.en.json")>("files");

interface Props {
  file: File;
  spaceId: string;
  /** The first one gets the focus. */
  isFirst: boolean;
  /** `upload` is null if the user discards the file. */
  onDone(upload: Schemas["Upload"] | null, alt: string): void;
}

export function PendingAttachment({ file, spaceId, isFirst, onDone }: Props) {
  const state = useUpload(file, spaceId, ATTACHMENT_LIMITS);
  const { upload } = state;
  const [enteredAlt, setEnteredAlt] = useState<string | null>(null);
  // Until the server has checked the content, go by the file's type.
  const isDocument = upload ? upload.kind === "DOCUMENT" : !/^(image\/|$)/.test(file.type);
  const alt = isDocument ? "" : enteredAlt;
  // Insert a picture once it is both uploaded and described.
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is done once
  useEffect(() => {
    if (upload !== null && alt !== null) {
      onDone(upload, alt);
    }
  }, [upload, alt]);
  const leaveOut = <Button kind="small" label={text("leave-out")} onClick={() => onDone(null, "")} />;
  return (
    <div class="new-file">
      {isDocument ? <Icon name="download" /> : <Thumbnail file={file} />}
      <div>
        <p class="name" dir="auto">
          {file.name}
        </p>
        <UploadProgress file={file} state={state} />
        {isDocument || state.problem ? (
          leaveOut
        ) : (
          <AltTextInput isFirst={isFirst} isBusy={enteredAlt !== null} onConfirm={setEnteredAlt}>
            {leaveOut}
          </AltTextInput>
        )}
      </div>
    </div>
  );
}

interface AltTextProps {
  isFirst: boolean;
  isBusy: boolean;
  onConfirm(alt: string): void;
  /** Beside the button. */
  children: ComponentChildren;
}

/** It is rendered inside another form, so its inputs have no names. */
function AltTextInput({ isFirst, isBusy, onConfirm, children }: AltTextProps) {
  const id = `alt-${useId()}`;
  const field = useRef<HTMLInputElement>(null);
  const [alt, setAlt] = useState("");
  const [isDecoration, setDecoration] = useState(false);
  const [isMissing, setMissing] = useState(false);
  useEffect(() => {
    if (isFirst) {
      field.current?.focus();
    }
  }, [isFirst]);
  const submit = () => {
    const isEnough = isDecoration || alt.trim() !== "";
    setMissing(!isEnough);
    if (isEnough) {
      onConfirm(isDecoration ? "" : alt);
    } else {
      field.current?.focus();
    }
  };
  return (
    <>
      <div class="field">
        <label for={id}>{text("alt")}</label>
        <p class="hint" id={`${id}-hint`}>
          {text("alt.hint")}
        </p>
        {isMissing && (
          <p class="error" id={`${id}-error`}>
            {text("alt.missing")}
          </p>
        )}
        <input
          ref={field}
          id={id}
          dir="auto"
          maxLength={300}
          value={alt}
          disabled={isDecoration}
          aria-describedby={isMissing ? `${id}-error ${id}-hint` : `${id}-hint`}
          aria-invalid={isMissing}
          onInput={({ currentTarget }) => setAlt(currentTarget.value)}
          onKeyDown={(event) => {
            if (event.key === "Enter" && !event.isComposing) {
              event.preventDefault();
              submit();
            }
          }}
        />
      </div>
      <label class="choice">
        <input type="checkbox" checked={isDecoration} onInput={() => setDecoration(!isDecoration)} />
        <span>
          {text("decoration")}
          <span class="hint">{text("decoration.hint")}</span>
        </span>
      </label>
      <div class="row">
        <Button kind="small primary" label={text("insert")} aria-busy={isBusy} onClick={submit} />
        {children}
      </div>
    </>
  );
}
