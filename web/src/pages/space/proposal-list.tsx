import { useState } from "preact/hooks";
import { useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { SearchField } from "../../components/list/search-field";
import { usePreviousWhileLoading } from "../../components/loading/await";
import { Icon } from "../../components/picture/icon";
import { VoteCard } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";
import { useUrlFilters } from "../../shell/use-url-filters";
import { CalendarDialog } from "./calendar-dialog";
import { canPropose } from "./member-actions";
import type { SpaceContext } from "./space-context";
import { StateFilter } from "./state-filter";
import { TopicFilter } from "./topic-filter";

const text = messages<typeof import("../../i18n/space.en.json")>("space");

/** The list of a space's proposals, with a search and filters for state and topic. */
export function ProposalList({ context, query }: { context: SpaceContext; query: URLSearchParams }) {
  const [filters, filter] = useUrlFilters(query, ["q", "state", "label"]);
  const { q, label } = filters;
  const state = filters.state as Schemas["ProposalState"] | "";
  const found = usePreviousWhileLoading(
    useList("/api/v1/proposals", {
      query: {
        spaceId: context.space.id,
        q: q || undefined,
        label: label || undefined,
        state: state || undefined,
        sort: state === "ACTIVE" || state === "PENDING" ? "endsAt" : "newest",
      },
    }),
  );
  const isFiltered = q !== "" || label !== "" || state !== "";
  return (
    <section>
      <h2 class="hidden">{text("proposals")}</h2>
      <div class="filters">
        <SearchField
          label={text("search")}
          value={q}
          onSearch={(next) => filter({ q: next })}
          status={q && found.data ? text("found", { count: found.data.length }) : undefined}
        />
        <StateFilter value={state} onChange={(next) => filter({ state: next })} />
        <CalendarButton space={context.space} />
        <a class="button" href={`/s/${context.space.slug}/minutes`}>
          <Icon name="download" />
          {text("minutes")}
        </a>
      </div>
      <TopicFilter of={found.data ?? []} value={label} onChange={(next) => filter({ label: next })} />
      <PagedList
        of={found}
        keyOf={(vote) => vote.id}
        empty={
          isFiltered ? (
            <NothingFound onReset={() => filter({ q: "", label: "", state: "" })} />
          ) : (
            <NoProposals context={context} />
          )
        }
      >
        {(vote) => (
          <VoteCard
            id={vote.id}
            title={vote.title}
            authorId={vote.authorId}
            state={vote.state}
            startsAt={vote.startsAt}
            endsAt={vote.endsAt}
          >
            {vote.labels.length > 0 && <span dir="auto">{vote.labels.join(" · ")}</span>}
          </VoteCard>
        )}
      </PagedList>
    </section>
  );
}

function CalendarButton({ space }: { space: Schemas["Space"] }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="button" onClick={() => setOpen(true)}>
        <Icon name="calendar" />
        {text("calendar")}
      </button>
      {isOpen && <CalendarDialog space={space} onClose={() => setOpen(false)} />}
    </>
  );
}

function NothingFound({ onReset }: { onReset(): void }) {
  return (
    <EmptyState icon="search" title={text("nothing-found")}>
      <button type="button" class="button" onClick={onReset}>
        {text("show-all")}
      </button>
    </EmptyState>
  );
}

/** The empty state of a new space, with links to write and to invite. */
function NoProposals({ context }: { context: SpaceContext }) {
  const isOwner = context.member?.role === "OWNER";
  return (
    <EmptyState icon="vote" title={text("no-proposals")}>
      <p class="quiet">{text("no-proposals.hint")}</p>
      <p class="row">
        {canPropose(context) && (
          <a class="button" href={`/write?space=${context.space.slug}`}>
            {text("write.first")}
          </a>
        )}
        {isOwner && (
          <a class="button" href={`/s/${context.space.slug}/begin`}>
            {text("invite")}
          </a>
        )}
      </p>
    </EmptyState>
  );
}
