// A person's role and weight in one space, with a link to delegate to them.
import type { ComponentChildren } from "preact";
import { useMembership } from "../../../api/membership";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { Skeleton } from "../../../components/loading/skeleton";
import { Section } from "../../../components/page/page";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";

const text = messages<typeof import("../../../i18n/person.en.json")>("person");

interface Props {
  person: Schemas["PublicAccount"];
  slug: string;
  isMe: boolean;
  /** The content below. It is rendered at the same time, to avoid layout shift. */
  children: ComponentChildren;
}

export function SpaceMembership({ person, slug, isMe, children }: Props) {
  // Not from the lookup cache: the decimals must be as fresh as the weight.
  const space = useGet("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug: slug } }).data;
  const reader = useMembership(slug);
  // The search also matches parts of handles, so it loads many members and picks this person by id.
  const found = useGet("/api/v1/spaces/{idOrSlug}/members", {
    path: { idOrSlug: slug },
    query: { q: person.handle, limit: 100 },
  });
  if (found.problem && !found.data) {
    return <>{children}</>;
  }
  if (space === null || found.data === null || !reader.isKnown) {
    return <Skeleton rows={6} lines={3} />;
  }
  const member = found.data.items.find(({ userId }) => userId === person.id);
  return (
    <>
      <Section title={text("in-space", { space: space.name })}>
        <div class="card in-space">
          {member ? (
            <>
              <p>
                <strong>{roleText(member.role)}</strong>
              </p>
              <p class="quiet">{text("member-since", { date: formatDate(new Date(member.joinedAt)) })}</p>
              {!space.token && <p class="quiet">{text("weight", { weight: formatWeight(member.weight, space) })}</p>}
              <p>
                <a href={`/s/${slug}/delegates/${person.id}`}>{text("record")}</a>
              </p>
              {reader.member && !isMe && !space.token && (
                <ButtonLink kind="small" label={text("let-vote")} href={`/s/${slug}/vote/give?to=${person.id}`} />
              )}
            </>
          ) : (
            <p class="quiet">{text("no-member")}</p>
          )}
        </div>
      </Section>
      {children}
    </>
  );
}
