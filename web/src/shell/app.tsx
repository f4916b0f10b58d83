import { useErrorBoundary, useLayoutEffect, useRef } from "preact/hooks";
import { brand, LEGAL_PAGES } from "../brand";
import { ErrorNotice } from "../components/loading/error-notice";
import { ConfirmOutlet } from "../components/overlay/dialog";
import { ToastOutlet } from "../components/overlay/toast";
import { messages } from "../i18n/messages";
import { useStore } from "../store";
import { Header } from "./header";
import { OfflineNotice } from "./offline-notice";
import { currentPage, isNavigating } from "./router";
import { SignInOutlet } from "./sign-in/sign-in-outlet";

const text = messages<typeof import("../i18n/common.en.json")>("common");

/** The root component: header, current page, footer, and the outlets for dialogs and toasts. */
export function App() {
  return (
    <>
      <a class="skip" href="#main">
        {text("skip")}
      </a>
      <NavigationProgress />
      <Header />
      <OfflineNotice />
      <main id="main" tabIndex={-1}>
        <CurrentPage />
      </main>
      <Footer />
      <SignInOutlet />
      <ConfirmOutlet />
      <ToastOutlet />
    </>
  );
}

function CurrentPage() {
  const page = useStore(currentPage);
  const isFirst = useRef(true);
  useLayoutEffect(() => {
    if (page === null) {
      return;
    }
    // Screen readers begin at the new page's heading. On the first page they begin by themselves.
    if (!isFirst.current) {
      document.querySelector<HTMLElement>("main h1")?.focus({ preventScroll: true });
    }
    // Scrolling makes the browser lay out the page at once. It comes last, because iOS 15.4 scrolls to the focus.
    if (!isFirst.current || page.scroll > 0) {
      scrollTo(0, page.scroll);
    }
    isFirst.current = false;
  }, [page]);
  return page && <PageErrorBoundary key={page.visit} {...page} />;
}

/** Catches a page's rendering errors, so that the header stays usable. */
function PageErrorBoundary({ Page, params, query }: NonNullable<typeof currentPage.value>) {
  const [failure, reload] = useErrorBoundary((cause) => reportError(cause));
  return failure ? <ErrorNotice problem={failure} reload={reload} /> : <Page params={params} query={query} />;
}

/** A progress line while the next page loads, shown after a delay. */
function NavigationProgress() {
  return <div class="moving" data-moving={useStore(isNavigating) || undefined} aria-hidden="true" />;
}

function Footer() {
  return (
    <footer class="footer">
      <nav aria-label={text("footer.nav")}>
        {LEGAL_PAGES.filter((page) => page in brand.texts).map((page) => (
          <a key={page} href={`/${page}`}>
            {text(page)}
          </a>
        ))}
        <a href="/verify">{text("verify")}</a>
        <a href="/docs">{text("api")}</a>
        <a href="/status">{text("health")}</a>
      </nav>
      <bdi>REChain DAO {VERSION}</bdi>
    </footer>
  );
}
