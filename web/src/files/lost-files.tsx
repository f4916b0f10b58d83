import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import { api } from "../api/client";
import { Notice } from "../parts/page/notice";
import { words } from "../words/words";
import { MOST_KEYS } from "./addresses";
import { type Reference, referencesIn } from "./markup";

const text = words<typeof import("../words/files.en.json")>("files");

/** Names the files in a text that are gone. The server removes those of a draft that only the browser has. */
export function LostFiles({ around }: { around: RefObject<HTMLElement> }) {
  const [lost, setLost] = useState<readonly Reference[]>([]);
  useEffect(() => {
    const area = around.current?.querySelector("textarea");
    if (!area) {
      return;
    }
    const gone = new AbortController();
    const check = async () => {
      const keys = await lostKeys(referencesIn(area.value));
      if (keys.size > 0 && !gone.signal.aborted) {
        const show = () => setLost(referencesIn(area.value).filter(({ key }) => keys.has(key)));
        show();
        area.addEventListener("input", show, { signal: gone.signal });
      }
    };
    // The form around fills in its draft after this effect.
    const timer = setTimeout(check);
    return () => {
      clearTimeout(timer);
      gone.abort();
    };
  }, [around]);

  return (
    lost.length > 0 && (
      <div role="alert">
        <Notice tone="danger">
          <p>{text("lost")}</p>
          <ul>
            {lost.map(({ key, name }) => (
              <li key={key}>{name || text("lost.decoration")}</li>
            ))}
          </ul>
        </Notice>
      </div>
    )
  );
}

/** None if the server does not answer. */
async function lostKeys(references: readonly Reference[]): Promise<Set<string>> {
  const keys = references.slice(0, MOST_KEYS).map(({ key }) => key);
  const answer = keys.length > 0 && (await api.post("/api/v1/uploads/addresses", { body: { keys } }).catch(() => null));
  return new Set(answer ? keys.filter((key) => !answer.data.addresses.some((one) => one.key === key)) : []);
}
