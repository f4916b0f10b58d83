import { account } from "../../api/account/session";
import { Problem } from "../../api/problem";
import type { Schemas } from "../../api/types";
import { Failure } from "../../parts/loading/failure";
import { Skeleton } from "../../parts/loading/skeleton";
import { Page } from "../../parts/page/page";
import { SignInLink } from "../../parts/page/sign-in-link";
import { useStore } from "../../store";
import { words } from "../../words/words";

const text = words<typeof import("../../words/link.en.json")>("link");

/** What the page of each kind of link gets. */
export interface LinkProps {
  link: Schemas["Link"];
  token: string;
}

/** Stands in for a link that is being read, or could not be read. */
export function WaitingLink({ problem, again }: { problem: Error | null; again(): void }) {
  if (problem instanceof Problem && (problem.code === "link-closed" || problem.code === "not-found")) {
    return <ClosedLink problem={problem} />;
  }
  return (
    <Page title={text("opening")} narrow>
      {problem ? <Failure problem={problem} again={again} /> : <Skeleton rows={1} lines={3} />}
    </Page>
  );
}

/** Says what has become of a link, and how to go on without it. */
export function ClosedLink({ problem }: { problem: Problem | null }) {
  const { state, kind } = problem?.more ?? {};
  const isGuest = useStore(account) === null;
  if (state === undefined) {
    return (
      <Page title={text("unknown")} lead={text("unknown.lead")} narrow>
        <WaysOn />
      </Page>
    );
  }
  const title = state === "USED" ? "used" : "closed";
  return (
    <Page
      title={text(title)}
      lead={((isGuest || title === "closed") && text.find(`${title}.${kind}`)) || text(`${title}.lead`)}
      narrow
    >
      <WaysOn />
      {kind === "RESET_PASSWORD" && (
        <p>
          <a href="/forgot-password">{text("password.again")}</a>
        </p>
      )}
    </Page>
  );
}

/** The next step where there is nothing special to do. */
export function WaysOn() {
  const isGuest = useStore(account) === null;
  return (
    <p class="row">
      {isGuest && <SignInLink />}
      <a class={isGuest ? "button" : "button primary"} href="/">
        {text("home")}
      </a>
    </p>
  );
}
