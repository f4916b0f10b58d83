import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { Field } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { Dialog } from "../../../components/overlay/dialog";
import { QrCode } from "../../../components/picture/qr-code";
import { CopyButton } from "../../../components/text/copy-button";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

interface Props {
  secret: Schemas["NewAuthenticatorApp"];
  onDone(codes: readonly string[]): void;
  onClose(): void;
}

/** The dialog that sets up an authenticator app: shows the secret as a QR code, and confirms it by a first code. */
export default function AuthenticatorDialog({ secret, onDone, onClose }: Props) {
  const send = async ({ code = "" }) => {
    const body = { code: code.replace(/\s/g, "") };
    const { data } = await api.post("/api/v1/auth/second-factors/authenticator-app/confirmation", { body });
    onDone(data.recoveryCodes);
  };
  return (
    <Dialog title={text("app")} onClose={onClose}>
      <ol class="numbered">
        <li>{text("app.install")}</li>
        <li>
          {text("app.scan")}
          <QrCode value={secret.uri} label={text("app.picture")} />
          <p>
            <a href={secret.uri}>{text("app.here")}</a>
          </p>
          <details>
            <summary>{text("app.type")}</summary>
            <p class="row">
              <code dir="ltr">{secret.secret.replace(/(.{4})(?=.)/g, "$1 ")}</code>
              <CopyButton value={secret.secret} />
            </p>
          </details>
        </li>
        <li>{text("app.code.why")}</li>
      </ol>
      <Form action={text("app.finish")} onSubmit={send}>
        <Field
          name="code"
          label={text("app.code")}
          autocomplete="one-time-code"
          inputMode="numeric"
          dir="ltr"
          required
        />
      </Form>
    </Dialog>
  );
}
