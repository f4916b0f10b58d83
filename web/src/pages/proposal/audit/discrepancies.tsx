import { useState } from "preact/hooks";
import { forgetCheckpoint, rememberedNote } from "../../../audit/log/remembered";
import type { Findings } from "../../../audit/verify/findings";
import { saveFile } from "../../../components/file/save-file";
import { Button } from "../../../components/form/button";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

const MAX_VOTERS = 20;

/** Shows that a verification failed, and lists each discrepancy with the voters concerned. */
export function Discrepancies({ verdict, findings: { wrong } }: { verdict: string; findings: Findings }) {
  return (
    <div class="stack">
      <Notice tone="danger">
        <p>
          <strong>{verdict}</strong>
        </p>
        <ul class="findings">
          {[...wrong].map(([kind, voters]) => (
            <li key={kind} class="wrong">
              <div>
                <p>{text(`wrong.${kind}`)}</p>
                {[...voters].slice(0, MAX_VOTERS).map((id) => (
                  <code key={id} class="hash">
                    {id}
                  </code>
                ))}
                {voters.size > MAX_VOTERS && <p class="quiet small">{text("wrong.more", { all: voters.size })}</p>}
              </div>
            </li>
          ))}
        </ul>
        <p>{text("failed.next")}</p>
      </Notice>
      {(wrong.has("forked") || wrong.has("stale") || wrong.has("restored")) && <SaveCheckpointButton />}
    </div>
  );
}

/** A button that downloads the remembered log checkpoint as evidence and forgets it, which ends the warning. */
export function SaveCheckpointButton({ onForgotten }: { onForgotten?(): void }) {
  const [note] = useState(rememberedNote);
  if (note === null) {
    return null;
  }
  const save = () => {
    saveFile(new File([note], "checkpoint.txt", { type: "text/plain" }));
    forgetCheckpoint();
    onForgotten?.();
  };
  return (
    <p class="row">
      <Button label={text("checkpoint.save")} onClick={save} />
    </p>
  );
}
