// Opens the sign-in dialog over the current page, on request or for any link to `#sign-in`.
import { useEffect } from "preact/hooks";
import { account } from "../../api/account/session";
import { lazy } from "../../components/loading/lazy";
import { Store, useStore } from "../../store";
import { currentPage } from "../router";

const SignInDialog = lazy(() => import("./sign-in-dialog"), ["sign-in"], null, "at-once");

type Answer = (isSignedIn: boolean) => void;

/** The callers that wait for the dialog; null while it is closed. */
const pending = new Store<readonly Answer[] | null>(null);

/** Resolves to whether the user signed in. The page stays, so no input is lost. */
export function askToSignIn(): Promise<boolean> {
  return new Promise((answer) => pending.set([...(pending.value ?? []), answer]));
}

/** Any link to `#sign-in` opens the dialog. */
document.addEventListener("click", (event) => {
  const link = event.target instanceof Element ? event.target.closest('a[href="#sign-in"]') : null;
  if (link) {
    event.preventDefault();
    void askToSignIn();
  }
});

/** Renders the dialog, whose code is loaded on first use. */
export function SignInOutlet() {
  const isAsked = useStore(pending) !== null;
  // A link in the dialog leads to another page, which it must not cover.
  useEffect(() => currentPage.watch(() => pending.value !== null && close()), []);
  return isAsked ? <SignInDialog onClose={close} /> : null;
}

function close(): void {
  const all = pending.value ?? [];
  pending.set(null);
  for (const answer of all) {
    answer(account.value !== null);
  }
}
