// Shows, replaces and removes an avatar, a logo, a cover or a candidate's photo. Changes are saved at once.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { ActionButton } from "../components/form/action-button";
import { Button } from "../components/form/button";
import { toast } from "../components/overlay/toast";
import { type DisplayError, useDescribeError } from "../i18n/errors";
import { messages } from "../i18n/messages";
import { FileButton } from "./upload/file-button";
import type { SizeLimits } from "./upload/shrink";
import { UploadProgress } from "./upload/upload-progress";
import { useBlockSubmit } from "./upload/use-block-submit";
import { useUpload } from "./upload/use-upload";

const text = messages<typeof import("../i18n/files.en.json")>("files");

/** Each picture is shrunk to these limits before the upload. */
const SIZES = {
  avatar: { longest: 256, isSquare: true },
  logo: { longest: 256, isSquare: true },
  cover: { longest: 2048 },
  candidate: { longest: 256, isSquare: true },
} satisfies Record<string, SizeLimits>;

interface Props {
  of: keyof typeof SIZES;
  /** The current picture, or its placeholder. */
  children: ComponentChildren;
  hasPicture: boolean;
  /** Null for an avatar. */
  spaceId: string | null;
  /** Stores the key of the new picture; null removes it. */
  onChange(key: string | null): Promise<unknown>;
}

export function PictureField({ of, children, hasPicture, spaceId, onChange }: Props) {
  const [file, setFile] = useState<File | null>(null);
  const [isSubmitBlocked, setSubmitBlocked] = useState(false);
  const root = useRef<HTMLFieldSetElement>(null);
  useBlockSubmit(root, file !== null, () => {
    setSubmitBlocked(true);
    root.current?.closest("details")?.setAttribute("open", "");
    root.current?.scrollIntoView({ block: "center" });
  });
  const clearFile = () => {
    setFile(null);
    setSubmitBlocked(false);
  };
  const save = async (key: string | null) => {
    await onChange(key);
    // A candidate's photo is saved only with its draft.
    if (of !== "candidate") {
      toast(text(key ? "saved" : "taken-away"));
    }
  };
  return (
    <fieldset ref={root} class="picture-field">
      <legend>{text(of)}</legend>
      {children}
      <div>
        {file && (
          <PictureUpload key={file} file={file} spaceId={spaceId} limits={SIZES[of]} onSave={save} onEnd={clearFile} />
        )}
        {isSubmitBlocked && (
          <p class="error" role="alert">
            {text("unfinished")}
          </p>
        )}
        <div class="row">
          <FileButton
            icon="picture"
            label={text(hasPicture ? "replace" : "choose")}
            accept="image/*"
            onChoose={([chosen]) => setFile(chosen ?? null)}
          />
          {file && <Button kind="small" label={text("leave-out")} onClick={clearFile} />}
          {hasPicture && (
            <ActionButton kind="small" ariaLabel={`${text("take-away")}: ${text(of)}`} onPress={() => save(null)}>
              {text("take-away")}
            </ActionButton>
          )}
        </div>
      </div>
    </fieldset>
  );
}

interface PictureUploadProps extends Pick<Props, "spaceId"> {
  limits: SizeLimits;
  file: File;
  onSave(key: string): Promise<unknown>;
  onEnd(): void;
}

function PictureUpload({ file, spaceId, limits, onSave, onEnd }: PictureUploadProps) {
  const describeError = useDescribeError();
  const state = useUpload(file, spaceId, limits);
  const [problem, setProblem] = useState<DisplayError | null>(null);
  const key = state.upload?.key;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each picture is stored once
  useEffect(() => {
    if (key !== undefined) {
      onSave(key).then(onEnd, setProblem);
    }
  }, [key]);
  return problem ? (
    <p class="error" role="alert">
      {describeError(problem)}
    </p>
  ) : (
    <UploadProgress file={file} state={state} />
  );
}
