import { useEffect, useState } from "preact/hooks";
import { tabStorage } from "../../../storage";

/** The secret from the URL's fragment, or "" if there is none. It stays in the URL, so that bookmarks work. */
export function useAuditorLink(): string {
  const [secret, setSecret] = useState(readSecret);
  useEffect(() => {
    const update = () => setSecret(readSecret());
    addEventListener("hashchange", update);
    return () => removeEventListener("hashchange", update);
  }, []);
  return secret;
}

/** In-page links replace the fragment, so the secret is also kept in the tab's storage. */
function readSecret(): string {
  const { pathname, search, hash } = location;
  const key = `link${pathname}`;
  const typed = /^#([\w-]{11,})/.exec(hash)?.[1];
  if (typed) {
    tabStorage.setItem(key, typed);
    return typed;
  }
  const kept = tabStorage.getItem(key) ?? "";
  if (kept) {
    history.replaceState(history.state, "", `${pathname}${search}#${kept}`);
  }
  return kept;
}
