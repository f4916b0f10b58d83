// The page that lists the user's delegations in each of their spaces.
import { useGet, useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { useNearViewport } from "../../../components/loading/use-near-viewport";
import { messages } from "../../../i18n/messages";
import { GivenDelegations } from "../../delegation/voting-power/given-delegations";
import { ActivityLayout } from "./layout";

const text = messages<typeof import("../../../i18n/me.en.json")>("me");

/** Small, because each space needs a request for its delegations. */
const PAGE_SIZE = 10;

export default function MyDelegationsPage() {
  return <ActivityLayout part="delegations">{() => <SpaceList />}</ActivityLayout>;
}

function SpaceList() {
  const spaces = useList("/api/v1/users/me/spaces", { query: { limit: PAGE_SIZE } });
  return (
    <PagedList of={spaces} keyOf={({ space }) => space.id} empty={<NoSpaces />} isPlain>
      {({ space }) => <SpaceDelegations space={space} />}
    </PagedList>
  );
}

function SpaceDelegations({ space }: { space: Schemas["Space"] }) {
  const [root, isNear] = useNearViewport<HTMLElement>();
  const path = isNear && !space.token ? "/api/v1/spaces/{idOrSlug}/delegations" : null;
  const given = useGet(path, { path: { idOrSlug: space.id } });
  return (
    <section ref={root} class="section">
      <div class="section-head">
        <h2 dir="auto">{space.name}</h2>
        {space.token ? (
          <a href={`/s/${space.slug}/delegates`}>{text("token-delegates")}</a>
        ) : (
          <a href={`/s/${space.slug}/vote/give`}>{text("choose-delegate")}</a>
        )}
      </div>
      <Await of={given} fallback={!space.token && <Skeleton rows={1} lines={1} />}>
        {({ items }) =>
          items.length === 0 ? (
            <p class="quiet">{text("votes-myself")}</p>
          ) : (
            <GivenDelegations space={space} sets={items} reload={given.reload} />
          )
        }
      </Await>
    </section>
  );
}

function NoSpaces() {
  return (
    <EmptyState icon="people" title={text("no-spaces")}>
      <p>
        <ButtonLink label={text("no-spaces.find")} href="/spaces" />
      </p>
    </EmptyState>
  );
}
