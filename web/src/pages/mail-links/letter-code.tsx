import { useEffect, useRef } from "preact/hooks";
import { api } from "../../api/client";
import { Problem } from "../../api/problem";
import { VerbatimField } from "../../components/form/field";
import { Form, type FormValues } from "../../components/form/form";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { navigate } from "../../shell/router";
import { forgetLinkToken, useLinkToken } from "./use-link-token";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

/** The page for entering the code from a postal letter. The letter's QR code fills in and submits the form. */
export default function LetterCodePage() {
  const scanned = useLinkToken();
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (scanned !== "") {
      root.current?.querySelector<HTMLElement>("[type=submit]")?.click();
    }
  }, [scanned]);
  return (
    <Page title={text("code")} narrow>
      <div ref={root} key={scanned}>
        <Form action={text("code.open")} onSubmit={redeemCode}>
          <VerbatimField
            name="code"
            label={text("code.label")}
            defaultValue={scanned}
            autocapitalize="characters"
            maxLength={100}
          />
        </Form>
      </div>
    </Page>
  );
}

async function redeemCode({ code = "" }: FormValues): Promise<void> {
  const { data } = await api.post("/api/v1/letter-codes", { body: { code } }).catch((cause) => {
    const message = cause instanceof Problem && text.find(`code.${cause.code}`);
    throw message
      ? new Problem(cause.code, cause.status, message, [{ field: "code", rule: "letter", message }])
      : cause;
  });
  forgetLinkToken();
  await navigate(`/m/${data.meetingId}#${data.token}`, { replace: true });
}
