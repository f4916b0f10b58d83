import { useEffect, useState } from "preact/hooks";
import { chooseLanguage } from "../../shell/start";
import { hasChosenLanguage, isLanguage, language } from "../../words/language";

/**
 * The token behind the # of a link from a mail; empty if there is none. It leaves the address bar at once, and only this tab
 * keeps it, so that the page can be loaded again.
 */
export function useLinkToken(): string {
  const [token, setToken] = useState(take);
  useEffect(() => {
    // Another link to the same page loads nothing.
    const look = () => setToken(take());
    addEventListener("hashchange", look);
    return () => removeEventListener("hashchange", look);
  }, []);
  return token;
}

function take(): string {
  const { pathname, hash } = location;
  const key = `link${pathname}`;
  // Shorter ones are places on the page.
  if (hash.length > 10) {
    sessionStorage.setItem(key, hash.slice(1));
    history.replaceState(history.state, "", pathname);
  }
  return sessionStorage.getItem(key) ?? "";
}

/** Goes on in the language of the mail, unless the reader has chosen one in this browser. */
export function useMailLanguage(locale: string | null | undefined): void {
  useEffect(() => {
    const wanted = locale?.slice(0, 2);
    if (isLanguage(wanted) && wanted !== language() && !hasChosenLanguage()) {
      void chooseLanguage(wanted);
    }
  }, [locale]);
}
