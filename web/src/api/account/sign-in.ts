// The API calls that sign in: by password, mail, or passkey, and then by a second factor.
import { api } from "../client";
import { Problem } from "../problem";
import type { Schemas } from "../types";
import { startSession } from "./session";
import { getCredential, hasPasskeyAutofill, type PasskeyRequest } from "./webauthn";

/** The challenge for a second factor, after a correct password, link or code. */
export interface SecondStep {
  ticket: string;
  methods: readonly ("PASSKEY" | "AUTHENTICATOR_APP" | "RECOVERY_CODE")[];
  passkeyOptions?: PasskeyRequest;
}

/** Signs in by password; `name` is an e-mail address or a handle. Returns the second-factor challenge, or null. */
export function signIn(name: string, password: string): Promise<SecondStep | null> {
  const identifier = name.includes("@") ? { email: name } : { handle: name };
  return finishFirstStep(api.post("/api/v1/auth/login", { body: { ...identifier, password } }));
}

/** Signs in by the code in a mail. */
export function signInByCode(email: string, code: string): Promise<SecondStep | null> {
  return finishFirstStep(api.post("/api/v1/auth/login/code", { body: { email, code } }));
}

/** Signs in by the link in a mail. An invitation's link creates the account first. */
export function signInByLink(body: Schemas["LinkSignInRequest"]): Promise<SecondStep | null> {
  return finishFirstStep(api.post("/api/v1/auth/login/link", { body }));
}

async function finishFirstStep(answer: Promise<{ data: Schemas["SignedIn"] }>): Promise<SecondStep | null> {
  try {
    startSession((await answer).data);
    return null;
  } catch (problem) {
    if (problem instanceof Problem && problem.code === "second-factor-required") {
      return problem.extensions as unknown as SecondStep;
    }
    throw problem;
  }
}

/** Completes a sign-in by the code of an app or by a recovery code. */
export async function completeWithCode(step: SecondStep, code: string): Promise<void> {
  const plain = code.replace(/\s/g, "");
  const factor = /^\d{6}$/.test(plain) ? { code: plain } : { recoveryCode: code.trim() };
  const { data } = await api.post("/api/v1/auth/login/second-factor", { body: { ticket: step.ticket, ...factor } });
  startSession(data);
}

/** Completes a sign-in by a passkey of this account. */
export async function completeWithPasskey(step: SecondStep): Promise<void> {
  const credential = await askForPasskey(step.passkeyOptions);
  const { data } = await api.post("/api/v1/auth/login/second-factor", { body: { ticket: step.ticket, credential } });
  startSession(data);
}

/** Signs in by a passkey alone. */
export async function signInByPasskey(): Promise<void> {
  await signInWith(await askForPasskey(await passkeyOptions()));
}

/** A challenge expires after 10 minutes, but the browser's autofill request never times out. */
const RENEW_AFTER_MS = 5 * 60_000;

/**
 * Offers this device's passkeys in the autofill of the name field, until `signal` aborts. Does nothing if the browser
 * lacks that.
 */
export async function startPasskeyAutofill(signal: AbortSignal): Promise<void> {
  if (!(await hasPasskeyAutofill()) || signal.aborted) {
    return;
  }
  const controller = new AbortController();
  autofillController = controller;
  const abort = () => controller.abort();
  signal.addEventListener("abort", abort);
  // Compares clock times, because timers pause while a device sleeps.
  const renewAt = Date.now() + RENEW_AFTER_MS;
  let isExpiring = false;
  const timer = setInterval(() => {
    isExpiring = Date.now() >= renewAt;
    if (isExpiring) {
      abort();
    }
  }, 5000);
  const chosen = await passkeyOptions()
    .then((options) => getCredential(options, { mediation: "conditional", signal: controller.signal }))
    .catch(() => null);
  clearInterval(timer);
  signal.removeEventListener("abort", abort);
  if (chosen !== null) {
    await signInWith(chosen);
  } else if (isExpiring) {
    await startPasskeyAutofill(signal);
  }
}

/** Browsers allow one WebAuthn request at a time, so the passkey button aborts the autofill. */
let autofillController = new AbortController();

async function passkeyOptions(): Promise<PasskeyRequest> {
  return (await api.post("/api/v1/auth/login/passkey/options")).data;
}

async function signInWith(credential: Schemas["AuthenticationResponseJSON"]): Promise<void> {
  startSession((await api.post("/api/v1/auth/login/passkey", { body: credential })).data);
}

async function askForPasskey(options: PasskeyRequest | undefined): Promise<Schemas["AuthenticationResponseJSON"]> {
  if (options === undefined) {
    throw new Problem("invalid-passkey", 0, "There is no passkey to ask for");
  }
  autofillController.abort();
  // The browser throws the same error for "Cancel" as for other failures.
  return getCredential(options).catch((cause) => {
    throw new Problem("invalid-passkey", 0, String(cause));
  });
}
