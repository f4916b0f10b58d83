// The sign-up form: creates the account and signs in.
import { NewPasswordField } from "../../../account/new-password-field";
import { signIn } from "../../../api/account/sign-in";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { EmailField, Field, VerbatimField } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { handleFromName, isValidHandle } from "./handle";

const text = messages<typeof import("../../../i18n/register.en.json")>("register");

export interface RegistrationResult {
  /** The e-mail address to which the confirmation link was sent. */
  address: string;
  /** Whether another account also has this address, so that the new account gets it only after confirming. */
  isEmailContested: boolean;
}

/** Runs the registration `work`, so that the parent page knows when it starts and what it returns. */
export type RunRegistration = (work: () => Promise<RegistrationResult>) => Promise<void>;

export function RegisterForm({ create }: { create: RunRegistration }) {
  const idempotencyKey = useIdempotencyKey();
  const register = async ({ displayName = "", email = "", handle = "", password = "" }) => {
    const body = {
      displayName: displayName.trim(),
      email: email.trim(),
      handle: handle.trim().toLowerCase(),
      password,
      locale: language(),
    };
    await api.post("/api/v1/auth/register", { body, key: idempotencyKey(body) });
    try {
      await signIn(body.email, password);
      return { address: body.email, isEmailContested: false };
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.code !== "invalid-credentials") {
        throw problem;
      }
    }
    // Another account has this e-mail address, unconfirmed. Until the user confirms it, sign in by handle.
    await signIn(body.handle, password);
    return { address: body.email, isEmailContested: true };
  };
  return (
    <div onInput={suggestHandle}>
      <Form
        action={text("send")}
        draft="tab/register"
        onSubmit={(values) => create(() => register(values))}
        secondaryAction={<a href="#sign-in">{text("have-account")}</a>}
      >
        <Field name="displayName" label={text("name")} autocomplete="name" maxLength={100} required />
        <EmailField name="email" label={text("email")} autocomplete="email" maxLength={254} required />
        <VerbatimField
          name="handle"
          label={text("handle")}
          hint={text("handle.hint")}
          autocomplete="username"
          maxLength={32}
        />
        <NewPasswordField name="password" label={text("password")} />
      </Form>
    </div>
  );
}

/** Derives the handle from the name until the user edits it, and validates it. */
function suggestHandle({ target }: Event): void {
  const form = target instanceof HTMLInputElement ? target.form : null;
  const handle = form?.elements.namedItem("handle");
  if (!(target instanceof HTMLInputElement) || !(handle instanceof HTMLInputElement)) {
    return;
  }
  if (target === handle) {
    handle.dataset["own"] = handle.value === "" ? "" : "yes";
  } else if (target.name === "displayName" && !handle.dataset["own"]) {
    handle.value = handleFromName(target.value);
  }
  handle.setCustomValidity(isValidHandle(handle.value) || handle.value === "" ? "" : text("handle.form"));
}
