import { Store } from "../../store";
import { noAnswer, readProblem } from "../problem";
import type { Schemas } from "../types";

/** What the page knows about the person who uses it. */
export type Account = Pick<Schemas["Account"], "id" | "handle" | "displayName" | "avatar" | "locale" | "timeZone">;

interface Access {
  token: string;
  until: number;
}

type Message = { access: Access; account: Account } | "signed-out";

/** Remembered, so that the next visit begins signed in without asking twice. The token never is. */
const REMEMBERED = "account";
/** A token this close to its end is renewed first. */
const MARGIN = 20_000;

/** The account that is signed in; null for guests. */
export const account = new Store<Account | null>(remembered());

let access: Access | null = null;
const otherTabs = new BroadcastChannel("session");
otherTabs.onmessage = ({ data }: MessageEvent<Message>) => {
  if (data === "signed-out") {
    forget();
  } else {
    remember(data.access, data.account);
  }
};

/** What the personal link of a mail allows, whoever is signed in. */
export interface LinkAccess {
  voterId: string;
  covers(address: string): boolean;
  /** A valid access token; a new one if the last was refused. */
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
  return access !== null && access.until - MARGIN > Date.now() ? access.token : renew();
}

/** Gets the next access token by the cookie. A cookie works once, so tabs take turns. */
export async function renew(address = ""): Promise<string | null> {
  if (linkAccess.value?.covers(address)) {
    return linkAccess.value.token(true);
  }
  if (account.value === null) {
    return null;
  }
  const old = access;
  return inTurn(async () => {
    if (access !== null && access !== old) {
      return access.token;
    }
    const response = await fetch("/api/v1/auth/refresh", { method: "POST" }).catch((cause) => {
      throw noAnswer(cause);
    });
    if (response.ok) {
      return begin(await response.json());
    }
    if (response.status === 401 || response.status === 403) {
      end();
      return null;
    }
    throw await readProblem(response);
  });
}

/** Takes over the answer to a sign-in, here and in the other tabs. */
export function begin(signedIn: Schemas["SignedIn"]): string {
  const who = knownOf(signedIn.user);
  const now = { token: signedIn.accessToken, until: Date.now() + signedIn.expiresIn * 1000 };
  remember(now, who);
  otherTabs.postMessage({ access: now, account: who } satisfies Message);
  return now.token;
}

/** Forgets the person, here and in the other tabs. */
export function end(): void {
  forget();
  otherTabs.postMessage("signed-out" satisfies Message);
}

/** Shows a changed profile at once. */
export function changeAccount(changed: Schemas["Account"]): void {
  if (access !== null) {
    remember(access, knownOf(changed));
  }
}

function knownOf({ id, handle, displayName, avatar, locale, timeZone }: Schemas["Account"]): Account {
  return { id, handle, displayName, avatar, locale, timeZone };
}

function remember(now: Access, who: Account): void {
  access = now;
  const text = JSON.stringify(who);
  if (text !== localStorage.getItem(REMEMBERED) || account.value === null) {
    localStorage.setItem(REMEMBERED, text);
    account.set(who);
  }
}

function forget(): void {
  access = null;
  localStorage.removeItem(REMEMBERED);
  // What the service worker kept for reading offline can be personal.
  for (const name of ["answers", "pictures"]) {
    void globalThis.caches?.delete(name);
  }
  account.set(null);
}

function remembered(): Account | null {
  const text = localStorage.getItem(REMEMBERED);
  return text === null ? null : JSON.parse(text);
}

/** Browsers have locks only on https and localhost. */
async function inTurn<T>(work: () => Promise<T>): Promise<T> {
  return navigator.locks ? await navigator.locks.request("session", work) : work();
}
