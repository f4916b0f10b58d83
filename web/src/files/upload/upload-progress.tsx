import { Button } from "../../components/form/button";
import { ProgressBar } from "../../components/picture/progress-bar";
import { useDescribeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { formatSize } from "../../i18n/numbers";
import type { UploadState } from "./use-upload";

const text = messages<typeof import("../../i18n/files.en.json")>("files");

/** Shows the progress of an upload, or its error with a button to retry. */
export function UploadProgress({ file, state }: { file: File; state: UploadState }) {
  const describeError = useDescribeError();
  const { share, isWaiting, upload, problem, retry } = state;
  if (problem) {
    return (
      <div role="alert">
        <p class="error">{describeError(problem)}</p>
        <Button kind="small" label={text("again")} onClick={retry} />
      </div>
    );
  }
  return (
    <div>
      <p class="quiet small" role="status">
        {upload ? text("sent") : isWaiting ? text("waiting") : text("sending", { size: formatSize(file.size) })}
      </p>
      {!upload && <ProgressBar label={file.name} part={String(Math.round(share * 100))} whole="100" />}
    </div>
  );
}
