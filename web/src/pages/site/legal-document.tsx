import { useSiteText } from "../../api/use-site-text";
import { brand, type LegalPage } from "../../brand";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Page } from "../../components/page/page";
import Markdown from "../../components/text/markdown";
import { language } from "../../i18n/language";
import { messages } from "../../i18n/messages";
import { pickTranslation, withoutTitle } from "./legal-texts";
import NotFoundPage from "./not-found";

const common = messages<typeof import("../../i18n/common.en.json")>("common");
const text = messages<typeof import("../../i18n/legal.en.json")>("legal");

/** Shows one of the operator's legal texts, in the user's language if there is a translation. */
export function LegalDocument({ page }: { page: LegalPage }) {
  const found = pickTranslation(brand.texts[page] ?? {}, [language(), ...navigator.languages]);
  return found ? <LegalText title={common(page)} {...found} /> : <NotFoundPage />;
}

function LegalText({ title, address, language: textLanguage }: { title: string; address: string; language: string }) {
  const body = useSiteText(address);
  const isForeign = textLanguage !== "" && textLanguage !== language();
  return (
    <Page title={title} lead={isForeign && text("foreign", { language: languageName(textLanguage) })} narrow>
      <Await of={body} fallback={<Skeleton rows={1} lines={3} />}>
        {(markdown) => (
          <div lang={textLanguage || undefined}>
            <Markdown lines level={2}>
              {withoutTitle(markdown, title)}
            </Markdown>
          </div>
        )}
      </Await>
    </Page>
  );
}

function languageName(code: string): string {
  return new Intl.DisplayNames([language()], { type: "language" }).of(code) ?? code;
}
