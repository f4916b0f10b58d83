// Starts the app: sets the language, loads the first page, renders it, and registers the service worker.

import { h, render } from "preact";
import { type Account, account } from "../api/account/session";
import { setSignInHandler } from "../api/client";
import { setDraftOwner } from "../components/form/drafts";
import { loadErrorMessages } from "../i18n/errors";
import { language, preferredLanguage, setLanguage, setRegion } from "../i18n/language";
import { loadMessages } from "../i18n/messages";
import { unlessBlocked } from "../storage";
import { App } from "./app";
import { chosenLanguage } from "./choose-language";
import { type Route, startRouter } from "./router";
import { askToSignIn } from "./sign-in/sign-in-outlet";

export async function startApp(routes: readonly Route[]): Promise<void> {
  applyAccount(account.value);
  account.watch(applyAccount);
  chosenLanguage.watch(renderApp);
  setSignInHandler(askToSignIn);
  addEventListener("beforeprint", unfoldAsides);
  const chosen = preferredLanguage();
  setLanguage(chosen);
  await Promise.all([loadMessages(["common"], chosen), startRouter(routes)]);
  renderApp();
  setTimeout(() => void loadErrorMessages(), 1000);
  if (!DEV) {
    // Delayed, because it downloads all files of the app and would compete with the first page.
    // compat api.Navigator.serviceWorker: `unlessBlocked` catches the error.
    setTimeout(() => void unlessBlocked(() => navigator.serviceWorker.register("/worker.js")), 3000);
  }
}

/** Passes the account to code that must not import the API. */
function applyAccount(user: Account | null): void {
  setDraftOwner(user?.id ?? null);
  setRegion(user?.locale);
  document.documentElement.toggleAttribute("data-member", user !== null);
}

/** Opens the side panels that are collapsed on phones, so that a printed proposal includes its rules and dates. */
function unfoldAsides(): void {
  for (const fold of document.querySelectorAll<HTMLDetailsElement>("aside details")) {
    fold.open = true;
  }
}

/** The key remounts everything, so that no text stays in the old language. */
function renderApp(): void {
  const root = document.getElementById("app");
  if (root !== null) {
    render(h(App, { key: language() }), root);
  }
}
