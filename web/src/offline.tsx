// The entry point of the offline archive verifier, a single HTML file built with `offline.args` and `offline.html`.
import { render } from "preact";
import { useState } from "preact/hooks";
import type { ArchiveSource } from "./audit/verify/files/archive";
import { Page } from "./components/page/page";
import { isLanguage, LANGUAGES, type Language, language, setLanguage, setRegion } from "./i18n/language";
import { loadMessages, messages } from "./i18n/messages";
import { ArchiveCheck } from "./pages/verify/archive-check";
import { ArchivePicker } from "./pages/verify/archive-picker";

const text = messages<typeof import("./i18n/check.en.json")>("check");

function OfflineVerifier() {
  const [source, setSource] = useState<ArchiveSource | null>(null);
  return (
    <main>
      <Page title={text("file")} lead={text("file.lead")} narrow>
        <div class="stack">
          <p class="row">
            {Object.entries(LANGUAGES).map(([code, name]) => (
              <button
                key={code}
                type="button"
                class="button small"
                lang={code}
                aria-pressed={code === language()}
                onClick={() => show(code as Language)}
              >
                {name}
              </button>
            ))}
          </p>
          <ArchivePicker onPick={setSource} />
        </div>
        {source && <ArchiveCheck source={source} />}
      </Page>
    </main>
  );
}

async function show(next: Language): Promise<void> {
  await loadMessages(["auditor", "ballot", "check", "common", "problems", "result", "rules", "verdict"], next);
  setLanguage(next);
  render(<OfflineVerifier />, document.getElementById("app") as HTMLElement);
}

setRegion();
void show(navigator.languages.map((tag) => tag.slice(0, 2)).find(isLanguage) ?? "en");
