import { RequireSignIn } from "../../account/require-sign-in";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Page, Section } from "../../components/page/page";
import { Icon } from "../../components/picture/icon";
import { messages } from "../../i18n/messages";
import { canModerate } from "../../rules/roles";
import type { PageProps } from "../../shell/router";
import { Breadcrumbs, ClosedSpaceNotice } from "./layout";
import { useManagedSpace } from "./managed-space";
import { PendingWork } from "./pending-work";
import { sectionGroupsFor } from "./sections";

const text = messages<typeof import("../../i18n/manage.en.json")>("manage");

/** The overview of a space's settings: pending work for admins and moderators, and links to each section. */
export default function SpaceSettingsPage({ params: { slug = "" } }: PageProps) {
  return <RequireSignIn title={text("title")}>{() => <Overview slug={slug} />}</RequireSignIn>;
}

function Overview({ slug }: { slug: string }) {
  const managed = useManagedSpace(slug);
  return (
    <Page title={text("title")} above={<Breadcrumbs slug={slug} managed={managed} />}>
      <Await of={managed} fallback={<Skeleton rows={6} />}>
        {(found) => (
          <>
            <ClosedSpaceNotice managed={found} />

            <div class="manage-groups">
              {sectionGroupsFor(found).map(({ name, parts }) => (
                <Section key={name} title={text(`group.${name}`)}>
                  <ul class="manage-parts">
                    {parts.map((part) => (
                      <li key={part.name}>
                        <a href={`/s/${slug}/settings/${part.name}`}>
                          <span>
                            <strong>{text(`part.${part.name}`)}</strong>
                            {canModerate(found.role) && <PendingWork part={part.name} space={found.space} />}
                          </span>
                          <Icon name="chevron" />
                        </a>
                      </li>
                    ))}
                  </ul>
                </Section>
              ))}
            </div>
          </>
        )}
      </Await>
    </Page>
  );
}
