// Shrinks and uploads a file, and returns the upload's state. Unmounting cancels the upload.
import { useEffect, useRef, useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import type { DisplayError } from "../../i18n/errors";
import { prepareUpload, type SizeLimits } from "./shrink";
import { Upload } from "./upload";

export interface UploadState {
  /** The uploaded fraction, between 0 and 1. */
  share: number;
  /** Whether the connection is lost. The upload resumes by itself. */
  isWaiting: boolean;
  upload: Schemas["Upload"] | null;
  problem: DisplayError | null;
  /** Resumes after an error. */
  retry(): void;
}

export function useUpload(file: File, spaceId: string | null, limits: SizeLimits): UploadState {
  const [share, setShare] = useState(0);
  const [isWaiting, setWaiting] = useState(false);
  const [upload, setUpload] = useState<Schemas["Upload"] | null>(null);
  const [problem, setProblem] = useState<DisplayError | null>(null);
  const [attempt, setAttempt] = useState(0);
  const task = useRef<Upload | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new attempt retries
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const send = async () => {
      task.current ??= new Upload(await prepareUpload(file, limits), { spaceId, name: file.name });
      return task.current.run({ signal, onProgress: setShare, onWaiting: setWaiting });
    };
    setProblem(null);
    send().then(setUpload, (failure) => signal.aborted || setProblem(failure));
    return () => controller.abort();
  }, [file, spaceId, attempt]);
  return { share, isWaiting, upload, problem, retry: () => setAttempt(attempt + 1) };
}
