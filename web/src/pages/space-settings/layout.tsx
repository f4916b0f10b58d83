// The layout of a space's settings pages: breadcrumbs, navigation, and the check of the user's role.
import type { ComponentChildren } from "preact";
import { RequireSignIn } from "../../account/require-sign-in";
import { ButtonLink } from "../../components/form/button";
import { EmptyState } from "../../components/list/empty-state";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import { Icon } from "../../components/picture/icon";
import { SpaceFilesProvider } from "../../files/space-files-provider";
import { messages } from "../../i18n/messages";
import type { Loaded } from "../../loaded";
import { roleText } from "../../rules/role-names";
import { canModerate } from "../../rules/roles";
import { type ManagedSpace, useManagedSpace } from "./managed-space";
import { canOpenSection, type SectionName, sectionGroupsFor } from "./sections";

const text = messages<typeof import("../../i18n/manage.en.json")>("manage");

interface Props {
  slug: string;
  part: SectionName;
  /** Whether the page is one list without section headings. It then gets a hidden heading. */
  isList?: boolean;
  children(managed: ManagedSpace): ComponentChildren;
}

export function SpaceSettingsLayout(props: Props) {
  return <RequireSignIn title={text(`part.${props.part}`)}>{() => <SectionPage {...props} />}</RequireSignIn>;
}

function SectionPage({ slug, part, isList = false, children }: Props) {
  const managed = useManagedSpace(slug);
  return (
    <Page
      title={text(`part.${part}`)}
      lead={text.find(`part.${part}.hint`)}
      above={<Breadcrumbs slug={slug} managed={managed} isPart />}
    >
      <div class="manage">
        <nav aria-label={text("title")}>
          {(managed.data ? sectionGroupsFor(managed.data) : []).map(({ name, parts }) => (
            <ul key={name}>
              {parts.map((one) => (
                <li key={one.name}>
                  <a href={`/s/${slug}/settings/${one.name}`} aria-current={one.name === part ? "page" : undefined}>
                    {text(`part.${one.name}`)}
                  </a>
                </li>
              ))}
            </ul>
          ))}
        </nav>
        <div>
          {isList && <h2 class="hidden">{text(`part.${part}`)}</h2>}
          <Await of={managed} fallback={<Skeleton rows={5} />}>
            {(found) => (
              <SpaceFilesProvider space={found.space} canModerate={canModerate(found.role)}>
                <ClosedSpaceNotice managed={found} />
                {canOpenSection(part, found) ? children(found) : <AccessDenied managed={found} />}
              </SpaceFilesProvider>
            )}
          </Await>
        </div>
      </div>
    </Page>
  );
}

interface BreadcrumbsProps {
  slug: string;
  managed: Loaded<ManagedSpace>;
  isPart?: boolean;
}

export function Breadcrumbs({ slug, managed, isPart = false }: BreadcrumbsProps) {
  return (
    <nav class="trail" aria-label={text("trail")}>
      <a href={`/s/${slug}`} dir="auto">
        {managed.data?.space.name ?? slug}
      </a>
      {isPart && (
        <>
          <Icon name="chevron" />
          <a href={`/s/${slug}/settings`}>{text("title")}</a>
        </>
      )}
    </nav>
  );
}

/** Explains that an operator has closed the space, so changes will be refused. */
export function ClosedSpaceNotice({ managed: { space } }: { managed: ManagedSpace }) {
  return space.closed ? (
    <Notice tone="danger" details={text("closed.what")}>
      <p>{text("closed")}</p>
      {space.closedReason && <blockquote dir="auto">{space.closedReason}</blockquote>}
    </Notice>
  ) : null;
}

function AccessDenied({ managed: { space, role } }: { managed: ManagedSpace }) {
  return (
    <EmptyState icon="people" title={text("refused")}>
      <p class="quiet">{role ? text("refused.role", { role: roleText(role) }) : text("refused.stranger")}</p>
      <p class="row">
        <ButtonLink label={text("to-space")} href={`/s/${space.slug}`} />
      </p>
    </EmptyState>
  );
}
