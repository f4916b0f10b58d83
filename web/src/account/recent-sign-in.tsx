// Re-authentication for sensitive actions: asks for the password again if the server requires a recent sign-in.
import { api } from "../api/client";
import { Problem } from "../api/problem";
import { useGet } from "../api/queries";
import { Field } from "../components/form/field";
import { Form } from "../components/form/form";
import { lazy } from "../components/loading/lazy";
import { Skeleton } from "../components/loading/skeleton";
import { Dialog } from "../components/overlay/dialog";
import { messages } from "../i18n/messages";
import { Store, useStore } from "../store";

const text = messages<typeof import("../i18n/account.en.json")>("account");

const MailSignIn = lazy(() => import("../shell/sign-in/mail-sign-in"), ["sign-in"], <Skeleton rows={1} />);

/** Resolves the action that is waiting for the dialog; null if no action is waiting. */
const pending = new Store<((isConfirmed: boolean) => void) | null>(null);

/**
 * Runs `action`. If the server requires a recent sign-in, asks for the password and runs it again. Returns null if the
 * user cancels. The page must render a `ReauthDialog`.
 */
export async function withRecentSignIn<T>(action: () => Promise<T>): Promise<T | null> {
  try {
    return await action();
  } catch (problem) {
    if (!(problem instanceof Problem) || problem.code !== "recent-sign-in-required") {
      throw problem;
    }
  }
  const isConfirmed = await new Promise<boolean>((answer) => pending.set(answer));
  return isConfirmed ? action() : null;
}

/** The dialog that `withRecentSignIn` opens. */
export function ReauthDialog() {
  const answer = useStore(pending);
  if (answer === null) {
    return null;
  }
  const end = (isConfirmed: boolean) => {
    if (pending.value === answer) {
      pending.set(null);
      answer(isConfirmed);
    }
  };
  return (
    <Dialog title={text("again")} onClose={() => end(false)}>
      <ReauthForm onDone={() => end(true)} />
    </Dialog>
  );
}

/** Asks for the password again. Users without a password sign in by e-mail instead. */
function ReauthForm({ onDone }: { onDone(): void }) {
  const hasPassword = useHasPassword();
  const hasMail = useGet(hasPassword === false ? "/api/v1/auth/login/mail" : null).data?.offered;
  const email = useGet(hasMail ? "/api/v1/users/me" : null).data?.email;
  const send = async ({ currentPassword = "" }) => {
    await api.post("/api/v1/auth/confirm-password", { body: { currentPassword } });
    onDone();
  };
  if (hasPassword === false) {
    return email ? <MailSignIn address={email} onDone={onDone} /> : <p>{hasMail === false && text("again.none")}</p>;
  }
  return (
    <Form action={text("go-on")} onSubmit={send}>
      <CurrentPasswordField autofocus />
    </Form>
  );
}

/** Whether the account has a password; undefined until that is known. */
function useHasPassword(): boolean | undefined {
  return useGet("/api/v1/auth/password").data?.exists;
}

/** The field for the user's current password. */
export function CurrentPasswordField({ autofocus = false }) {
  const hasPassword = useHasPassword();
  return (
    <Field
      name="currentPassword"
      label={text("password.now")}
      hint={hasPassword === false && <a href="/me/settings/sign-in">{text("password.first")}</a>}
      type="password"
      autocomplete="current-password"
      autofocus={autofocus}
      dir="ltr"
      required
    />
  );
}
