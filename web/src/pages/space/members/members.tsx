import { useList } from "../../../api/queries";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { PeopleTable, PersonRow } from "../../../components/list/people-table";
import { SearchField } from "../../../components/list/search-field";
import { usePreviousWhileLoading } from "../../../components/loading/await";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import type { PageProps } from "../../../shell/router";
import { useUrlFilters } from "../../../shell/use-url-filters";
import { SpaceLayout } from "../layout";
import { MemberLink } from "../member-link";
import type { SpaceContext } from "../space-context";
import { TopDelegates } from "./top-delegates";

const text = messages<typeof import("../../../i18n/members.en.json")>("members");

/** The page that lists a space's members and its top delegates. */
export default function SpaceMembersPage({ params: { slug = "" }, query }: PageProps) {
  return (
    <SpaceLayout slug={slug} tab="members">
      {(context) => {
        const list = <Members {...context} query={query} />;
        return context.kind.membersTab?.(list) ?? list;
      }}
    </SpaceLayout>
  );
}

function Members({ space, kind, query }: SpaceContext & { query: URLSearchParams }) {
  const [{ q }, filter] = useUrlFilters(query, ["q"]);
  const path = { idOrSlug: space.id };
  const found = usePreviousWhileLoading(
    useList("/api/v1/spaces/{idOrSlug}/members", { path, query: { q: q || undefined } }),
  );
  return (
    <>
      <SearchField
        label={text("search")}
        value={q}
        onSearch={(next) => filter({ q: next })}
        status={q && found.data ? text("found", { count: found.data.length }) : undefined}
      />
      <div class="columns even">
        <div>
          <PagedList
            of={found}
            lines={1}
            frame={(rows) => (
              <PeopleTable columns={[text("role"), kind.listsWeights ? text("weight") : ""]}>{rows}</PeopleTable>
            )}
            keyOf={({ userId }) => userId}
            empty={<EmptyState icon="search" title={text("nobody", { q })} />}
          >
            {(member) => (
              <PersonRow
                person={<MemberLink id={member.userId} of={member} space={space.slug} />}
                cells={[
                  member.role !== "MEMBER" && roleText(member.role),
                  kind.listsWeights && formatWeight(member.weight, space),
                ]}
              />
            )}
          </PagedList>
        </div>
        <div hidden={found.data === null}>{kind.listsWeights && <TopDelegates space={space} q={q} />}</div>
      </div>
    </>
  );
}
