import { useState } from "preact/hooks";
import { account } from "../api/account/session";
import { later } from "../parts/loading/later";
import { useStore } from "../store";

/** The account that was created in this browser without a password. */
const KEY = "newcomer";

const SignInOffer = later(() => import("./sign-in-offer"), ["account"], null);

/** Notes that the person who is signed in has just joined without a password. */
export function beginOffer(): void {
  localStorage.setItem(KEY, account.value?.id ?? "");
}

/** The offer of a passkey or a password, until the newcomer takes or skips it. */
export function NewcomerOffer() {
  const who = useStore(account);
  const [newcomer] = useState(localStorage.getItem(KEY));
  return who !== null && who.id === newcomer ? (
    <SignInOffer who={who} onEnd={() => localStorage.removeItem(KEY)} />
  ) : null;
}
