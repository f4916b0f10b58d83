// Hooks for the pages of mailed links: the token in the URL, and the language of the mail.
import { useEffect, useState } from "preact/hooks";
import { hasChosenLanguage, isLanguage, language } from "../../i18n/language";
import { chooseLanguage } from "../../shell/choose-language";
import { tabStorage } from "../../storage";

/**
 * The token in the URL's fragment; empty if there is none. It moves from the address bar to the tab's storage, so that
 * a reload still works.
 */
export function useLinkToken(): string {
  const [token, setToken] = useState(takeToken);
  useEffect(() => {
    // Opening another link to the same page only changes the fragment.
    const update = () => setToken(takeToken());
    addEventListener("hashchange", update);
    return () => removeEventListener("hashchange", update);
  }, []);
  return token;
}

/** Removes the current page's link token from the tab's storage. */
export function forgetLinkToken(): void {
  tabStorage.removeItem(storageKey());
  history.replaceState(history.state, "", location.pathname + location.search);
  dispatchEvent(new Event("hashchange"));
}

/** A meeting and its minutes share one key, so that the same link opens both. */
const storageKey = () => `link${location.pathname.replace(/\/minutes$/, "")}`;

function takeToken(): string {
  const { pathname, search, hash } = location;
  const key = storageKey();
  // A shorter fragment is an anchor such as `#vote`, not a token.
  if (hash.length > 10 && tabStorage.setItem(key, hash.slice(1))) {
    history.replaceState(history.state, "", pathname + search);
  }
  return tabStorage.getItem(key) ?? "";
}

/** The page of the proposal or meeting that a mail to an invitee is about; null for other mails. */
export function mailedProposalPath(): string | null {
  const query = new URLSearchParams(location.search);
  const id = query.get("meeting") ?? query.get("proposal") ?? "";
  const path = query.has("meeting") ? `/m/${id}` : `/p/${id}#vote`;
  return /^[\da-f-]{36}$/.test(id) ? path : null;
}

/** Switches to the language of the mail, unless the user has chosen one in this browser. */
export function useMailLanguage(locale: string | null | undefined): void {
  useEffect(() => {
    const wanted = locale?.slice(0, 2);
    if (isLanguage(wanted) && wanted !== language() && !hasChosenLanguage()) {
      void chooseLanguage(wanted);
    }
  }, [locale]);
}
