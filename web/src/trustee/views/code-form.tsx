import { useEffect, useState } from "preact/hooks";
import { fieldProblem } from "../../api/problem";
import { VerbatimField } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { useId } from "../../components/form/use-id";
import { type DisplayError, useDescribeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { storeValue } from "../device-store";
import { readSheet, type TrusteeSheet } from "../sheet";

const text = messages<typeof import("../../i18n/secret.en.json")>("secret");

const MAX_SHEET_BYTES = 20_000;

interface Props {
  action: string;
  isRight(code: string): boolean | Promise<boolean>;
  onSheet(sheet: TrusteeSheet): Promise<unknown>;
}

/** Asks for a trustee's recovery code, either typed or as the saved file of their recovery sheet. */
export function CodeForm({ action, isRight, onSheet }: Props) {
  const id = useId();
  const describeError = useDescribeError();
  const [fileError, setFileError] = useState<string | null>(null);
  // Remember this page, so that the tab that the sheet's QR code opens can link back to it.
  useEffect(() => storeValue("asked-at", location.pathname + location.hash), []);
  const tryAcceptSheet = async (typed: string) => {
    const sheet = readSheet(typed);
    const isTaken = sheet !== null && (await isRight(sheet.code));
    if (isTaken) {
      await onSheet(sheet);
    }
    return isTaken;
  };
  const send = async (typed: string) => {
    if (!(await tryAcceptSheet(typed))) {
      throw fieldProblem("code", text("code.wrong"));
    }
  };
  const read = async (file: File | undefined) => {
    const isTaken = file === undefined || (await tryAcceptSheet(await file.slice(0, MAX_SHEET_BYTES).text()));
    setFileError(isTaken ? null : text("code.file.wrong"));
  };
  return (
    <>
      <Form action={action} onSubmit={({ code }) => send(String(code))}>
        <VerbatimField name="code" label={text("code")} hint={text("code.hint")} autocorrect="off" />
      </Form>
      <div class="field">
        <label for={id}>{text("code.file")}</label>
        <input
          id={id}
          type="file"
          accept=".txt,text/plain"
          onChange={({ currentTarget }) =>
            read(currentTarget.files?.[0]).catch((problem: DisplayError) => setFileError(describeError(problem)))
          }
        />
        {fileError && (
          <p class="error" role="alert">
            {fileError}
          </p>
        )}
      </div>
    </>
  );
}
