import { ButtonLink } from "../../../components/form/button";
import { messages } from "../../../i18n/messages";
import { canManage } from "../../../rules/roles";
import type { LoadedSpace, SpaceKind } from "./space-kind";

const text = messages<typeof import("../../../i18n/space.en.json")>("space");

/** A space whose admins invite the members and set their weights. It has meetings and proxies. */
export function ordinarySpace({ space, member }: LoadedSpace): SpaceKind {
  const rejoinHint = space.joining === "OPEN" ? "leave.open" : "leave.closed";
  const leaveHint = space.visibility === "PRIVATE" ? "leave.private" : rejoinHint;
  const adminLink = (href: string, label: string) =>
    canManage(member?.role) && !space.closed && <ButtonLink label={label} href={href} />;
  const newMeeting = adminLink(`/s/${space.slug}/meetings/new`, text("meetings.new"));
  return {
    texts: { join: "join", joined: "joined", leave: "leave", leaveHint },
    tabs: member ? ["meetings", "members", "vote"] : ["meetings", "members"],
    actions: {
      proposals: newMeeting,
      meetings: newMeeting,
      members: adminLink(`/s/${space.slug}/settings/invitations`, text("invite")),
    },
    menuItems: (
      <li>
        <a href={`/s/${space.slug}/vote/give`}>{text("give")}</a>
      </li>
    ),
    // A member's own meetings are preloaded with the page, so this query needs no extra request.
    meetingsQuery: member ? { mine: true } : { spaceId: space.id },
    listsWeights: true,
  };
}
