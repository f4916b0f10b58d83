import { useGet } from "../../../api/queries";
import { ButtonLink } from "../../../components/form/button";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { canManage } from "../../../rules/roles";

const text = messages<typeof import("../../../i18n/new-space.en.json")>("new-space");

/** Links to the user's existing spaces, if they came from the start page to hold a vote or a meeting. */
export function OwnSpacesNotice() {
  const isMeeting = location.search === "?for=meeting";
  const own = useGet(isMeeting || location.search === "?for=vote" ? "/api/v1/users/me/spaces" : null).data?.items ?? [];
  const links = own
    .filter(({ space, role }) => !space.closed && (!isMeeting || (canManage(role) && !space.token)))
    .map(({ space: { slug, name } }) => (
      <ButtonLink
        key={slug}
        kind="small"
        label={name}
        dir="auto"
        href={isMeeting ? `/s/${slug}/meetings/new` : `/write?space=${slug}`}
      />
    ));
  return links.length > 0 ? (
    <Notice icon="people" remedy={links}>
      {text("own")}
    </Notice>
  ) : null;
}
