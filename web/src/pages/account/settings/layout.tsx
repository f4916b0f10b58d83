import type { ComponentChildren } from "preact";
import { RequireSignIn } from "../../../account/require-sign-in";
import type { Account } from "../../../api/account/session";
import { Page } from "../../../components/page/page";
import { Tabs } from "../../../components/page/tabs";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

const TAB_PATHS = {
  profile: "/me/settings",
  "sign-in": "/me/settings/sign-in",
  devices: "/me/settings/devices",
  notifications: "/notifications/settings",
  data: "/me/settings/data",
} as const;

type Part = keyof typeof TAB_PATHS;

/** The layout of the account's settings pages, with their tabs. */
export function AccountSettingsLayout({ part, children }: { part: Part; children(user: Account): ComponentChildren }) {
  const tabs = (Object.keys(TAB_PATHS) as Part[]).map((one) => ({
    href: TAB_PATHS[one],
    label: text(one),
    isCurrent: one === part,
  }));
  return (
    <RequireSignIn title={text("title")}>
      {(user) => (
        <Page title={text(`${part}.title`)} above={text("title")}>
          <Tabs label={text("title")} tabs={tabs} />
          <div class="settings">{children(user)}</div>
        </Page>
      )}
    </RequireSignIn>
  );
}
