import { h, render } from "preact";
import { type Account, account } from "../api/account/session";
import { askToSignInBy } from "../api/client";
import { setDraftOwner } from "../parts/form/drafts";
import {
  type Language,
  language,
  preferredLanguage,
  rememberLanguage,
  setLanguage,
  setRegion,
} from "../words/language";
import { loadProblems } from "../words/problems";
import { loadedAreas, loadWords } from "../words/words";
import { App } from "./app";
import { type Route, startRouter } from "./router";
import { askToSignIn } from "./sign-in";

/** Shows the page of the address. */
export async function start(routes: readonly Route[]): Promise<void> {
  takeNoteOf(account.value);
  account.watch(takeNoteOf);
  askToSignInBy(askToSignIn);
  const chosen = preferredLanguage();
  setLanguage(chosen);
  await Promise.all([loadWords(["common"], chosen), startRouter(routes)]);
  draw();
  setTimeout(() => void loadProblems(), 1000);
  if (!DEV) {
    // It loads all files of the app, which must not take the line from the first page and its pictures.
    setTimeout(() => void navigator.serviceWorker?.register("/worker.js"), 3000);
  }
}

/** Parts know nothing of accounts. */
function takeNoteOf(who: Account | null): void {
  setDraftOwner(who?.id ?? null);
  setRegion(who?.locale);
  document.documentElement.toggleAttribute("data-member", who !== null);
}

/** Shows the page in another language, and remembers that. */
export async function chooseLanguage(next: Language): Promise<void> {
  await loadWords(loadedAreas(), next);
  rememberLanguage(next);
  setLanguage(next);
  draw();
}

/** A new key draws everything anew, so that no text stays in the old language. */
function draw(): void {
  const root = document.getElementById("app");
  if (root !== null) {
    render(h(App, { key: language() }), root);
  }
}
