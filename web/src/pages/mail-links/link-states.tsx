// Shared parts of the pages for mailed links: the "loading" and "used or expired" states, and next steps.
import { account } from "../../api/account/session";
import { Problem } from "../../api/problem";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { ErrorNotice } from "../../components/loading/error-notice";
import { Skeleton } from "../../components/loading/skeleton";
import { Page } from "../../components/page/page";
import { SignInLink } from "../../components/page/sign-in-link";
import { messages } from "../../i18n/messages";
import { useStore } from "../../store";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

export interface LinkProps {
  link: Schemas["Link"];
  token: string;
}

/** Shown while a link is loading, or if loading it failed. */
export function LoadingLink({ problem, reload }: { problem: Error | null; reload(): void }) {
  if (problem instanceof Problem && (problem.code === "link-closed" || problem.code === "not-found")) {
    return <ClosedLink problem={problem} />;
  }
  return (
    <Page title={text("opening")} narrow>
      {problem ? <ErrorNotice problem={problem} reload={reload} /> : <Skeleton rows={1} lines={3} />}
    </Page>
  );
}

/** Explains that a link is used, expired or unknown, and how to go on without it. */
export function ClosedLink({ problem }: { problem: Problem | null }) {
  const { state, kind } = problem?.extensions ?? {};
  const isGuest = useStore(account) === null;
  if (state === undefined) {
    return (
      <Page title={text("unknown")} lead={text("unknown.lead")} narrow>
        <NextStepLinks />
      </Page>
    );
  }
  const title = state === "USED" ? "used" : "closed";
  return (
    <Page
      title={text(title)}
      lead={((isGuest || title === "closed") && text.find(`${title}.${kind}`)) || text.find(`${title}.lead`)}
      narrow
    >
      <NextStepLinks />
      {kind === "RESET_PASSWORD" && (
        <p>
          <a href="/forgot-password">{text("password.again")}</a>
        </p>
      )}
    </Page>
  );
}

export function NextStepLinks() {
  const isGuest = useStore(account) === null;
  return (
    <p class="row">
      {isGuest && <SignInLink />}
      <ButtonLink kind={isGuest ? "" : "primary"} label={text("home")} href="/" />
    </p>
  );
}
