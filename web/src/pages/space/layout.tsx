// The layout of a space's pages: loads the space and the membership, and shows its header, actions and tabs.

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { account } from "../../api/account/session";
import { hasIdOrSlug } from "../../api/membership";
import { useGet } from "../../api/queries";
import { memberOf, useSpaceOverview } from "../../api/space-overview";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import { Tabs } from "../../components/page/tabs";
import { SpaceBanner } from "../../files/space-banner";
import { messages } from "../../i18n/messages";
import { roleText } from "../../rules/role-names";
import { canModerate } from "../../rules/roles";
import { useStore } from "../../store";
import { OfficialBadge } from "../spaces/official-badge";
import { SpaceDescription } from "./description";
import { InvitationNotice } from "./join/invitation-notice";
import { JoinPanel } from "./join/join-panel";
import type { SpaceTab } from "./kind/space-kind";
import { spaceKindOf } from "./kind/space-kinds";
import { MemberActions } from "./member-actions";
import type { SpaceContext } from "./space-context";
import { SpaceUnavailable } from "./space-unavailable";

const text = messages<typeof import("../../i18n/space.en.json")>("space");

interface Props {
  slug: string;
  tab: SpaceTab;
  children(context: SpaceContext): ComponentChildren;
}

export function SpaceLayout({ slug, tab, children }: Props) {
  const isGuest = useStore(account) === null;
  const { data, problem, reload } = useSpaceOverview(slug);
  const member = data && memberOf(data);
  const invitationQuery = useInvitation(slug, (data ?? problem) !== null && !member && !isGuest);
  useFocusOnChange(data && member !== null);
  // Render everything together, to avoid layout shift.
  const loaded = useLastValue(
    data && invitationQuery.isKnown ? { space: data.space, member, settings: data.settings } : null,
    // Keep the page while a guest signs in, so that joining continues. Drop it on sign-out, as it may be private.
    !isGuest,
  );
  const reloadAll = () => {
    reload();
    invitationQuery.reload();
  };
  if (data === null && problem && invitationQuery.isKnown) {
    return <SpaceUnavailable problem={problem} invitation={invitationQuery.invitation} reload={reloadAll} />;
  }
  if (loaded === null) {
    return (
      <Page title={"\u00a0"} above={"\u00a0"}>
        <Skeleton rows={6} lines={3} />
      </Page>
    );
  }
  const context = { ...loaded, kind: spaceKindOf(loaded) };
  // Only the first tab has the banner and description, so that the others fit on a phone.
  const isFirst = tab === "proposals";
  const ownActions = isFirst ? <MemberActions context={context} reload={reloadAll} /> : context.kind.actions[tab];
  return (
    <Page
      title={context.space.name}
      top={isFirst && <SpaceBanner space={context.space} />}
      above={<SpaceFacts {...context} />}
      lead={isFirst && context.space.about && <SpaceDescription>{context.space.about}</SpaceDescription>}
      actions={
        context.member ? ownActions : !invitationQuery.invitation && <JoinPanel {...context} onChange={reloadAll} />
      }
    >
      {context.space.closed && (
        <Notice icon="lock">
          <p>{text("closed")}</p>
          {context.space.closedReason && <p dir="auto">{context.space.closedReason}</p>}
        </Notice>
      )}
      {invitationQuery.invitation && !context.space.closed && (
        <InvitationNotice of={invitationQuery.invitation} onAnswer={reloadAll} />
      )}
      <Tabs label={context.space.name} tabs={tabs(context, tab)} />
      {children(context)}
    </Page>
  );
}

function SpaceFacts({ space, member }: SpaceContext) {
  return (
    <span class="row small">
      <span>{text(`visibility.${space.visibility}`)}</span>
      <OfficialBadge space={space} />
      {member && <span>{roleText(member.role)}</span>}
    </span>
  );
}

function tabs({ space, member, kind }: SpaceContext, current: SpaceTab) {
  const names: (SpaceTab | "settings")[] = ["proposals", ...kind.tabs, "rules", "log"];
  return names.concat(canModerate(member?.role) ? "settings" : []).map((name) => ({
    href: name === "proposals" ? `/s/${space.slug}` : `/s/${space.slug}/${name}`,
    label: text(name === "vote" ? "my-vote" : name),
    isCurrent: name === current,
  }));
}

/** Loads the user's pending invitation to the space. Members and guests have none. */
function useInvitation(slug: string, shouldLoad: boolean) {
  const { data, problem, reload } = useGet(shouldLoad ? "/api/v1/users/me/invitations" : null);
  const invitation = (shouldLoad && data?.items.find(({ space }) => hasIdOrSlug(space, slug))) || null;
  return { invitation, isKnown: !shouldLoad || data !== null || problem !== null, reload };
}

/** Returns `value` or, while it is null and `isKept` is set, the previous value. */
function useLastValue<T>(value: T | null, isKept: boolean): T | null {
  const last = useRef<T | null>(null);
  last.current = value ?? (isKept ? last.current : null);
  return last.current;
}

/** Joining and leaving remove the pressed button, so move the focus to the heading. */
function useFocusOnChange(isMember: boolean | null): void {
  const last = useRef<boolean | null>(null);
  useEffect(() => {
    if (isMember !== null && last.current !== null && last.current !== isMember) {
      document.querySelector<HTMLElement>("main h1")?.focus();
    }
    last.current = isMember ?? last.current;
  }, [isMember]);
}
