import { useState } from "preact/hooks";
import { useList } from "../../api/queries";
import { ButtonLink } from "../../components/form/button";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { PeopleTable } from "../../components/list/people-table";
import { SearchField } from "../../components/list/search-field";
import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";
import type { ManagedSpace } from "./managed-space";
import { AddAddresslessButton } from "./members/addressless-buttons";
import { BanList } from "./members/ban-list";
import { MemberRow } from "./members/member-row";

const text = messages<typeof import("../../i18n/manage-members.en.json")>("manage-members");

const LargestHolders = lazy(() => import("../space/token/largest-holders"), ["token-holders"], <Skeleton />, "at-once");

/** The settings page that lists a space's members with their roles and weights, and its bans. */
export default function MembersPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="members" isList>
      {(managed) => (
        <div class="stack">
          {managed.space.token ? (
            <LargestHolders space={managed.space} isAdmin>
              <MemberList managed={managed} />
            </LargestHolders>
          ) : (
            <MemberList managed={managed} />
          )}
          <BanList slug={slug} />
        </div>
      )}
    </SpaceSettingsLayout>
  );
}

function MemberList({ managed }: { managed: ManagedSpace }) {
  const [q, setQ] = useState("");
  const path = { idOrSlug: managed.space.slug };
  const members = useList("/api/v1/spaces/{idOrSlug}/members", { path, query: { q: q || undefined } });
  return (
    <>
      {!managed.space.token && (
        <p>
          <AddAddresslessButton space={managed.space} onAdded={members.reload} />
        </p>
      )}
      <SearchField label={text("search")} value={q} onSearch={setQ} />
      <PagedList
        of={members}
        frame={(rows) => (
          <PeopleTable columns={[text("role"), managed.space.token ? "" : text("weight"), ""]}>{rows}</PeopleTable>
        )}
        keyOf={({ userId }) => userId}
        empty={
          <EmptyState icon="search" title={text("none-found")}>
            {!managed.space.token && (
              <ButtonLink label={text("invite")} href={`/s/${managed.space.slug}/settings/invitations`} />
            )}
          </EmptyState>
        }
      >
        {(member) => <MemberRow member={member} managed={managed} />}
      </PagedList>
    </>
  );
}
