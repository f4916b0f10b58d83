import type { ComponentChildren } from "preact";
import { RequireSignIn } from "../../../account/require-sign-in";
import type { Account } from "../../../api/account/session";
import { Page } from "../../../components/page/page";
import { Tabs } from "../../../components/page/tabs";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/me.en.json")>("me");

const TAB_PATHS = { votes: "/me", delegations: "/me/delegations", written: "/me/written" } as const;

type Part = keyof typeof TAB_PATHS;

/** The layout of the user's activity pages, with tabs for votes, delegations and proposals. */
export function ActivityLayout({ part, children }: { part: Part; children(user: Account): ComponentChildren }) {
  const tabs = (Object.keys(TAB_PATHS) as Part[]).map((one) => ({
    href: TAB_PATHS[one],
    label: text(one),
    isCurrent: one === part,
  }));
  return (
    <RequireSignIn title={text(part)}>
      {(user) => (
        <Page title={text(`${part}.title`)}>
          <Tabs label={text("parts")} tabs={tabs} />
          {/* Cards have headings of the third level. */}
          {part !== "delegations" && <h2 class="hidden">{text(part)}</h2>}
          {children(user)}
        </Page>
      )}
    </RequireSignIn>
  );
}
