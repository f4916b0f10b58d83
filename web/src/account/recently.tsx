import { api } from "../api/client";
import { Problem } from "../api/problem";
import { useGet } from "../api/use";
import { Field } from "../parts/form/field";
import { Form } from "../parts/form/form";
import { later } from "../parts/loading/later";
import { Skeleton } from "../parts/loading/skeleton";
import { Dialog } from "../parts/window/dialog";
import { Store, useStore } from "../store";
import { words } from "../words/words";

const text = words<typeof import("../words/account.en.json")>("account");

const MailSignIn = later(() => import("../shell/mail-sign-in"), ["sign-in"], <Skeleton rows={1} />);

/** The request that waits for the password; null if there is none. */
const waiting = new Store<((isRight: boolean) => void) | null>(null);

/**
 * Does what needs a recent sign-in, and asks for the password where that was longer ago. The result is null if the person
 * did not enter it. The page must have a `PasswordAgain`.
 */
export async function recently<T>(action: () => Promise<T>): Promise<T | null> {
  try {
    return await action();
  } catch (problem) {
    if (!(problem instanceof Problem) || problem.code !== "recent-sign-in-required") {
      throw problem;
    }
  }
  const isRight = await new Promise<boolean>((answer) => waiting.set(answer));
  return isRight ? action() : null;
}

/** Where `recently` asks. */
export function PasswordAgain() {
  const answer = useStore(waiting);
  if (answer === null) {
    return null;
  }
  const end = (isRight: boolean) => {
    if (waiting.value === answer) {
      waiting.set(null);
      answer(isRight);
    }
  };
  return (
    <Dialog title={text("again")} onClose={() => end(false)}>
      <Proof onDone={() => end(true)} />
    </Dialog>
  );
}

/** People without a password sign in by mail again. */
function Proof({ onDone }: { onDone(): void }) {
  const hasPassword = useHasPassword();
  const hasMail = useGet(hasPassword === false ? "/api/v1/auth/login/mail" : null).data?.offered;
  const address = useGet(hasMail ? "/api/v1/users/me" : null).data?.email;
  const send = async ({ currentPassword = "" }) => {
    await api.post("/api/v1/auth/confirm-password", { body: { currentPassword } });
    onDone();
  };
  if (hasPassword === false) {
    return address ? (
      <MailSignIn address={address} onDone={onDone} />
    ) : (
      <p>{hasMail === false && text("again.none")}</p>
    );
  }
  return (
    <>
      <p class="quiet">{text("again.why")}</p>
      <Form action={text("go-on")} onSend={send}>
        <CurrentPassword autofocus />
      </Form>
    </>
  );
}

/** Whether the account has a password; undefined until that is known. */
function useHasPassword(): boolean | undefined {
  return useGet("/api/v1/auth/password").data?.exists;
}

/** Asks for the password that the person has now. */
export function CurrentPassword({ autofocus = false }) {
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
