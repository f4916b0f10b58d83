// The field for a new password, with a checkbox that reveals it instead of a second field.
import { useState } from "preact/hooks";
import { VerbatimField } from "../components/form/field";
import { messages } from "../i18n/messages";

const text = messages<typeof import("../i18n/account.en.json")>("account");

/** The server's minimum. It also rejects well-known passwords. */
const MIN_LENGTH = 15;

export function NewPasswordField({ name, label }: { name: string; label: string }) {
  const [isShown, setShown] = useState(false);
  return (
    <div class="new-password">
      <VerbatimField
        name={name}
        label={label}
        hint={text("password.hint", { count: MIN_LENGTH })}
        type={isShown ? "text" : "password"}
        autocomplete="new-password"
        minLength={MIN_LENGTH}
        maxLength={128}
      />
      <label class="check">
        <input type="checkbox" checked={isShown} onChange={() => setShown(!isShown)} />
        {text("password.show")}
      </label>
    </div>
  );
}
