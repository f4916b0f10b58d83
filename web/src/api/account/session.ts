// The session: the signed-in account and its access token, which is renewed by a cookie and shared between tabs.
import { deviceStorage, unlessBlocked } from "../../storage";
import { Store } from "../../store";
import { networkProblem, readProblem } from "../problem";
import type { Schemas } from "../types";

/** The fields of the signed-in account that the app keeps. */
export type Account = Pick<
  Schemas["Account"],
  "id" | "handle" | "displayName" | "avatar" | "locale" | "timeZone" | "wallet"
>;

interface Access {
  token: string;
  until: number;
}

type Message = { access: Access; account: Account } | "signed-out";

/** Storage key for the account, so that the next visit starts signed in. The token is never stored. */
const ACCOUNT_KEY = "account";
/** Renew a token that expires within this many milliseconds. */
const RENEW_MARGIN_MS = 20_000;

/** The account that is signed in; null for guests. */
export const account = new Store<Account | null>(storedAccount());

/** Whether to load the code that watches a wallet: one was connected here, or the page is in Safe's frame. */
export const usesWallet = new Store(deviceStorage.getItem("wallet") !== null || globalThis.parent !== globalThis.self);

let access: Access | null = null;
let otherTabs: BroadcastChannel | undefined;
try {
  otherTabs = new BroadcastChannel("session");
  otherTabs.onmessage = ({ data }: MessageEvent<Message>) =>
    data === "signed-out" ? clearSession() : storeSession(data.access, data.account);
} catch {
  // Browsers can block it together with storage. Each tab then has its own session.
}

/** Access through an e-mailed personal link, without a session. `covers` says which API URLs it applies to. */
export interface LinkAccess {
  voterId: string;
  covers(address: string): boolean;
  /** Returns a valid access token. Pass true to force a renewal after the server has rejected the last one. */
  token(isRefused: boolean): Promise<string>;
}

/** Set while the page of such a link is shown. */
export const linkAccess = new Store<LinkAccess | null>(null);

/** A valid access token for a request; null for people who are not signed in. */
export async function accessToken(address = ""): Promise<string | null> {
  if (linkAccess.value?.covers(address)) {
    return linkAccess.value.token(false);
  }
  if (account.value === null) {
    return null;
  }
  return access !== null && access.until - RENEW_MARGIN_MS > Date.now() ? access.token : renewAccessToken();
}

/** Renews the access token with the refresh cookie. The cookie is single-use, so this takes a cross-tab lock. */
export async function renewAccessToken(address = ""): Promise<string | null> {
  if (linkAccess.value?.covers(address)) {
    return linkAccess.value.token(true);
  }
  if (account.value === null) {
    return null;
  }
  const old = access;
  return withTabLock(async () => {
    if (access !== null && access !== old) {
      return access.token;
    }
    const response = await fetch("/api/v1/auth/refresh", { method: "POST" }).catch((cause) => {
      throw networkProblem(cause);
    });
    if (response.ok) {
      return startSession(await response.json());
    }
    if (response.status === 401 || response.status === 403) {
      endSession();
      return null;
    }
    throw await readProblem(response);
  });
}

/** Stores the response to a sign-in, in this tab and in the others. */
export function startSession(signedIn: Schemas["SignedIn"]): string {
  const user = toAccount(signedIn.user);
  const newAccess = { token: signedIn.accessToken, until: Date.now() + signedIn.expiresIn * 1000 };
  storeSession(newAccess, user);
  otherTabs?.postMessage({ access: newAccess, account: user } satisfies Message);
  return newAccess.token;
}

/** Clears the session, in this tab and in the others. */
export function endSession(): void {
  clearSession();
  otherTabs?.postMessage("signed-out" satisfies Message);
}

/** Updates the stored account after a profile change, so that the app shows it at once. */
export function updateAccount(changed: Schemas["Account"]): void {
  if (access !== null) {
    storeSession(access, toAccount(changed));
  }
}

function toAccount({ id, handle, displayName, avatar, locale, timeZone, wallet }: Schemas["Account"]): Account {
  return { id, handle, displayName, avatar, locale, timeZone, ...(wallet && { wallet }) };
}

function storeSession(newAccess: Access, user: Account): void {
  access = newAccess;
  const text = JSON.stringify(user);
  if (text !== deviceStorage.getItem(ACCOUNT_KEY) || account.value === null) {
    deviceStorage.setItem(ACCOUNT_KEY, text);
    account.set(user);
  }
}

function clearSession(): void {
  access = null;
  deviceStorage.removeItem(ACCOUNT_KEY);
  // The service worker's offline caches can contain personal data.
  for (const name of ["answers", "pictures"]) {
    // compat api.caches: `unlessBlocked` catches the error.
    void unlessBlocked(() => caches.delete(name));
  }
  account.set(null);
}

function storedAccount(): Account | null {
  const text = deviceStorage.getItem(ACCOUNT_KEY);
  return text === null ? null : JSON.parse(text);
}

/** Falls back to running without a lock: Web Locks need https or localhost, and fail if storage is blocked. */
async function withTabLock<T>(work: () => Promise<T>): Promise<T> {
  let result: Promise<T> | undefined;
  const once = () => (result ??= work());
  await unlessBlocked(() => navigator.locks.request("session", once));
  return once();
}
