import { NewPassword } from "../../account/new-password";
import { signIn } from "../../api/account/sign-in";
import { api } from "../../api/client";
import { Problem } from "../../api/problem";
import { useKey } from "../../api/use-key";
import { Field } from "../../parts/form/field";
import { Form } from "../../parts/form/form";
import { language } from "../../words/language";
import { words } from "../../words/words";
import { handleOf, isHandle } from "./handle";

const text = words<typeof import("../../words/register.en.json")>("register");

export interface Registered {
  /** Where the mail with the link was sent to. */
  address: string;
  /** Whether the address belongs to the account only once it is confirmed. */
  isClaimed: boolean;
}

/** Runs what creates the account. */
export type Create = (work: () => Promise<Registered>) => Promise<void>;

/** Asks for what a new account needs, creates it and signs in. */
export function RegisterForm({ create }: { create: Create }) {
  const keyOf = useKey();
  const register = async ({ displayName = "", email = "", handle = "", password = "" }) => {
    const body = {
      displayName: displayName.trim(),
      email: email.trim(),
      handle: handle.trim().toLowerCase(),
      password,
      locale: language(),
    };
    await api.post("/api/v1/auth/register", { body, key: keyOf(body) });
    try {
      await signIn(body.email, password);
      return { address: body.email, isClaimed: false };
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.code !== "invalid-credentials") {
        throw problem;
      }
    }
    // Another account holds the address without having confirmed it. Until this one does, only the handle is its own.
    await signIn(body.handle, password);
    return { address: body.email, isClaimed: true };
  };
  return (
    <div onInput={suggestHandle}>
      <Form
        action={text("send")}
        draft="tab/register"
        onSend={(values) => create(() => register(values))}
        beside={<a href="#sign-in">{text("have-account")}</a>}
      >
        <Field
          name="displayName"
          label={text("name")}
          hint={text("name.hint")}
          autocomplete="name"
          maxLength={100}
          required
        />
        <Field
          name="email"
          label={text("email")}
          hint={text("email.hint")}
          type="email"
          autocomplete="email"
          maxLength={254}
          dir="ltr"
          required
        />
        <Field
          name="handle"
          label={text("handle")}
          hint={text("handle.hint")}
          autocomplete="username"
          autocapitalize="none"
          spellcheck={false}
          maxLength={32}
          dir="ltr"
          required
        />
        <NewPassword name="password" label={text("password")} />
      </Form>
    </div>
  );
}

/** Makes the handle out of the name until the person writes one, and checks what was written. */
function suggestHandle({ target }: Event): void {
  const form = target instanceof HTMLInputElement ? target.form : null;
  const handle = form?.elements.namedItem("handle");
  if (!(target instanceof HTMLInputElement) || !(handle instanceof HTMLInputElement)) {
    return;
  }
  if (target === handle) {
    handle.dataset["own"] = handle.value === "" ? "" : "yes";
  } else if (target.name === "displayName" && !handle.dataset["own"]) {
    handle.value = handleOf(target.value);
  }
  handle.setCustomValidity(isHandle(handle.value) || handle.value === "" ? "" : text("handle.form"));
}
