import { useText } from "../../api/text";
import { brand, type LegalPage } from "../../brand";
import { Show } from "../../parts/loading/loaded";
import { Skeleton } from "../../parts/loading/skeleton";
import { Page } from "../../parts/page/page";
import Markdown from "../../parts/text/markdown";
import { language } from "../../words/language";
import { words } from "../../words/words";
import NotFound from "../not-found";
import { chosen, withoutTitle } from "./text";

const common = words<typeof import("../../words/common.en.json")>("common");
const text = words<typeof import("../../words/legal.en.json")>("legal");

/** A text of the operator, in the reader's language if there is one. */
export function Legal({ page }: { page: LegalPage }) {
  const found = chosen(brand.texts[page] ?? {}, [language(), ...navigator.languages]);
  return found ? <Text title={common(page)} {...found} /> : <NotFound />;
}

function Text({ title, address, language: written }: { title: string; address: string; language: string }) {
  const body = useText(address);
  const isForeign = written !== "" && written !== language();
  return (
    <Page title={title} lead={isForeign && text("foreign", { language: nameOf(written) })} narrow>
      <Show of={body} waiting={<Skeleton rows={1} lines={3} />}>
        {(markdown) => (
          <div lang={written || undefined}>
            <Markdown lines level={2}>
              {withoutTitle(markdown, title)}
            </Markdown>
          </div>
        )}
      </Show>
    </Page>
  );
}

function nameOf(code: string): string {
  return new Intl.DisplayNames([language()], { type: "language" }).of(code) ?? code;
}
