import { useEffect } from "preact/hooks";
import { account } from "../../api/account/session";
import { useGet, useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { SearchField } from "../../components/list/search-field";
import { usePreviousWhileLoading } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Page, Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import type { LoadedList } from "../../loaded";
import type { PageProps } from "../../shell/router";
import { useUrlFilters } from "../../shell/use-url-filters";
import { useStore } from "../../store";
import { MySpaces } from "./my-spaces";
import { SpaceCard } from "./space-card";

const text = messages<typeof import("../../i18n/spaces.en.json")>("spaces");

/** The page that lists the user's spaces and the public ones. One search filters both. */
export default function SpaceDirectoryPage({ query }: PageProps) {
  const user = useStore(account);
  const [{ q }, filter] = useUrlFilters(query, ["q"]);
  const found = usePreviousWhileLoading(useList("/api/v1/spaces", { query: { q: q || undefined, ranked: true } }));
  const mine = useList(user && "/api/v1/users/me/spaces");
  const invitations = useGet(user && "/api/v1/users/me/invitations");
  const others = useOtherSpaces(found, mine, user === null);
  const hasOnlyMine = others.data?.length === 0 && !!(q ? found : mine).data?.length;
  // Wait for the sections above, to avoid layout shift.
  const isReady = user === null || [mine, invitations].every(({ data, problem }) => (data ?? problem) !== null);
  return (
    <Page
      title={text("title")}
      lead={user === null && <a href="#sign-in">{text("guest")}</a>}
      actions={<ButtonLink kind="primary" label={text("found")} href="/spaces/new" />}
    >
      <SearchField
        label={text("search")}
        value={q}
        onSearch={(next) => filter({ q: next })}
        status={q && found.data ? text("results", { count: found.data.length }) : undefined}
      />
      {isReady ? (
        <>
          {user && <MySpaces of={mine} invitations={invitations} q={q} />}
          {!hasOnlyMine && (
            <Section title={text(mine.data?.length ? "others" : "public")}>
              <div class="in-two">
                <PagedList of={others} lines={3} empty={<NothingFound q={q} />}>
                  {(space) => <SpaceCard space={space} />}
                </PagedList>
              </div>
            </Section>
          )}
        </>
      ) : (
        <Skeleton rows={6} lines={3} />
      )}
    </Page>
  );
}

/** The public spaces without the user's own, which are listed above. */
function useOtherSpaces(
  all: LoadedList<Schemas["Space"]>,
  mine: LoadedList<Schemas["OwnSpace"]>,
  isGuest: boolean,
): LoadedList<Schemas["Space"]> {
  const memberOf = new Set(mine.data?.map(({ space }) => space.id));
  const isKnown = isGuest || mine.data !== null || mine.problem !== null;
  const others = all.data?.filter(({ id }) => !memberOf.has(id)) ?? null;
  const needsNextPage = isKnown && others?.length === 0 && all.hasMore && !all.isLoadingMore && all.problem === null;
  useEffect(() => {
    // Skip a page that only has the user's own spaces.
    if (needsNextPage) {
      all.loadMore();
    }
  });
  return { ...all, data: isKnown && !needsNextPage ? others : null };
}

function NothingFound({ q }: { q: string }) {
  return q ? (
    <EmptyState icon="search" title={text("nothing-found", { q })}>
      <p class="quiet">{text("nothing-found.hint")}</p>
    </EmptyState>
  ) : (
    <EmptyState icon="people" title={text("none")} />
  );
}
