import { RequireSignIn } from "../../../account/require-sign-in";
import { markRead } from "../../../api/notifications";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { ButtonLink } from "../../../components/form/button";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { Page } from "../../../components/page/page";
import { Tabs } from "../../../components/page/tabs";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { NotificationCard } from "./notification-card";

const text = messages<typeof import("../../../i18n/notifications.en.json")>("notifications");

/** The page that lists the user's notifications, the newest first. `?unread` shows only unread ones. */
export default function InboxPage({ query }: PageProps) {
  return <RequireSignIn title={text("title")}>{() => <Inbox onlyUnread={query.has("unread")} />}</RequireSignIn>;
}

function Inbox({ onlyUnread }: { onlyUnread: boolean }) {
  const notifications = useList("/api/v1/notifications", { query: { unread: onlyUnread || undefined } });
  const newest = notifications.data?.[0];
  const hasUnread = notifications.data?.some(({ readAt }) => readAt === null);
  return (
    <Page
      title={text("title")}
      actions={
        <div class="row">
          {newest && hasUnread && (
            <ActionButton onPress={() => markRead({ until: newest.shownAt }).then(notifications.reload)}>
              {text("read-all")}
            </ActionButton>
          )}
          <ButtonLink label={text("settings")} href="/notifications/settings" />
        </div>
      }
    >
      {(onlyUnread || notifications.data?.length !== 0) && (
        <Tabs
          label={text("title")}
          tabs={[
            { href: "/notifications", label: text("all"), isCurrent: !onlyUnread },
            { href: "/notifications?unread", label: text("unread"), isCurrent: onlyUnread },
          ]}
        />
      )}
      <h2 class="hidden">{text(onlyUnread ? "unread" : "all")}</h2>
      <PagedList of={notifications} empty={<EmptyInbox onlyUnread={onlyUnread} />}>
        {(one) => <NotificationCard of={one} onOpen={() => markOpened(one)} />}
      </PagedList>
    </Page>
  );
}

/** Marks an opened notification as read. A failure is harmless: it stays unread. */
function markOpened({ id, readAt }: Schemas["Notification"]): void {
  if (readAt === null) {
    void markRead({ ids: [id] }).catch(() => {});
  }
}

function EmptyInbox({ onlyUnread }: { onlyUnread: boolean }) {
  return <EmptyState icon="bell" title={text(onlyUnread ? "nothing-new" : "nothing")} />;
}
