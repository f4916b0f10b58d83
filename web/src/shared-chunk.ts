// The modules that most pages need. The build puts them into one chunk; without this list a page loads dozens of small
// ones. esbuild groups modules by the entry points that reach them, so esbuild.args makes this file the JSX runtime:
// then every component reaches all of them. It is also an entry point, which makes them run in the order of their
// imports. No source imports this file.
export { Fragment, jsx, jsxs } from "preact/jsx-runtime";

import "./account/require-sign-in";
import "./api/account/session";
import "./api/account/sign-out";
import "./api/batch";
import "./api/client";
import "./api/http/freshness";
import "./api/lookups";
import "./api/notifications";
import "./api/problem";
import "./api/queries";
import "./api/use-idempotency-key";
import "./brand";
import "./components/file/file-access";
import "./components/file/save-file";
import "./components/form/action-button";
import "./components/form/drafts";
import "./components/list/empty-state";
import "./components/list/list-item";
import "./components/list/paged-list";
import "./components/loading/await";
import "./components/loading/error-notice";
import "./components/loading/lazy";
import "./components/loading/skeleton";
import "./components/loading/use-near-viewport";
import "./components/overlay/dialog";
import "./components/overlay/menu";
import "./components/overlay/toast";
import "./components/page/disclosure";
import "./components/page/notice";
import "./components/page/page";
import "./components/page/sign-in-link";
import "./components/picture/avatar";
import "./components/picture/icon";
import "./components/picture/picture";
import "./components/picture/progress-bar";
import "./components/text/badge";
import "./components/text/time";
import "./connected/person";
import "./files/signed-urls";
import "./files/space-files-provider";
import "./i18n/choice-name";
import "./i18n/dates";
import "./i18n/durations";
import "./i18n/errors";
import "./i18n/intl-cache";
import "./i18n/language";
import "./i18n/messages";
import "./i18n/numbers";
import "./rules/roles";
import "./shell/router";
import "./shell/start";
import "./store";
import "./telemetry";
