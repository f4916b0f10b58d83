import { useEffect, useState } from "preact/hooks";
import { fieldProblem } from "../../api/problem";
import { ButtonLink } from "../../components/form/button";
import { Field } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { storedValues } from "../../trustee/device-store";
import { isStartOfCode, readSheet, storeSheet } from "../../trustee/sheet";

const text = messages<typeof import("../../i18n/secret.en.json")>("secret");

/**
 * The page that the QR code on a trustee's printed key backup (recovery sheet) opens. It sends nothing to the server.
 * Anyone can forge such a link, so the code is stored only after the user types its start from the paper.
 */
export default function TrusteeLinkPage() {
  const [sheet] = useState(() => readSheet(location.href));
  const [isKept, setKept] = useState(false);
  useEffect(() => history.replaceState(history.state, "", location.pathname), []);
  if (sheet === null) {
    return <Page title={text("link.broken")} lead={text("link.broken.lead")} narrow />;
  }
  const confirm = async ({ start = "" }) => {
    if (!isStartOfCode(sheet.code, start)) {
      throw fieldProblem("start", text("link.wrong"));
    }
    storeSheet(sheet);
    setKept(true);
  };
  const [returnPath] = storedValues("asked-at");
  return isKept ? (
    <Page key="kept" title={text("link")} lead={text("link.lead")} narrow>
      {returnPath && <ButtonLink kind="primary" label={text("link.go-on")} href={returnPath} />}
    </Page>
  ) : (
    <Page title={text("link.ask")} lead={text("link.ask.lead")} narrow>
      <Form action={text("code.use")} onSubmit={confirm}>
        <Field name="start" label={text("link.start")} dir="ltr" autocomplete="off" spellcheck={false} required />
      </Form>
    </Page>
  );
}
