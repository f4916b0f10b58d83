import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import { api } from "../api/client";
import { Notice } from "../components/page/notice";
import { messages } from "../i18n/messages";
import { type FileReference, findReferences } from "./markdown-references";
import { MAX_KEYS } from "./signed-urls";

const text = messages<typeof import("../i18n/files.en.json")>("files");

/**
 * Warns about files that a text refers to but that no longer exist. That happens to drafts that are stored only in the
 * browser, because the server deletes uploads that no saved text uses.
 */
export function MissingFilesNotice({ container }: { container: RefObject<HTMLElement> }) {
  const [missing, setMissing] = useState<readonly FileReference[]>([]);
  useEffect(() => {
    const area = container.current?.querySelector("textarea");
    if (!area) {
      return;
    }
    const controller = new AbortController();
    const check = async () => {
      const keys = await missingKeys(findReferences(area.value));
      if (keys.size > 0 && !controller.signal.aborted) {
        const show = () => setMissing(findReferences(area.value).filter(({ key }) => keys.has(key)));
        show();
        area.addEventListener("input", show, { signal: controller.signal });
      }
    };
    // The form restores its draft after this effect.
    const timer = setTimeout(check);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [container]);

  return (
    missing.length > 0 && (
      <div role="alert">
        <Notice tone="danger">
          <p>{text("lost")}</p>
          <ul>
            {missing.map(({ key, name }) => (
              <li key={key}>{name || text("lost.decoration")}</li>
            ))}
          </ul>
        </Notice>
      </div>
    )
  );
}

/** Empty if the request fails. */
async function missingKeys(references: readonly FileReference[]): Promise<Set<string>> {
  const keys = references.slice(0, MAX_KEYS).map(({ key }) => key);
  const answer = keys.length > 0 && (await api.post("/api/v1/uploads/addresses", { body: { keys } }).catch(() => null));
  return new Set(answer ? keys.filter((key) => !answer.data.addresses.some((one) => one.key === key)) : []);
}
