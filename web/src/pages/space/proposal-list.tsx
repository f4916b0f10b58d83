import { useRef, useState } from "preact/hooks";
import { useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { SearchField } from "../../components/list/search-field";
import { usePreviousWhileLoading } from "../../components/loading/await";
import { lazy } from "../../components/loading/lazy";
import { Menu } from "../../components/overlay/menu";
import { Icon } from "../../components/picture/icon";
import { type ApiState, shownState } from "../../components/text/badge";
import { VoteCard } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";
import { useUrlFilters } from "../../shell/use-url-filters";
import { CalendarDialog } from "./calendar-dialog";
import type { SpaceContext } from "./space-context";
import { STAGES, StateFilter } from "./state-filter";
import { TopicFilter } from "./topic-filter";

const text = messages<typeof import("../../i18n/space.en.json")>("space");
const MeetingVoteCard = lazy(() => import("../../connected/meeting-vote-card"), ["meeting-card"], null, "at-once");

/** The list of a space's proposals, with a search and filters for state and topic. */
export function ProposalList({ context, query }: { context: SpaceContext; query: URLSearchParams }) {
  const [filters, filter] = useUrlFilters(query, ["q", "state", "label"]);
  const { q, label } = filters;
  // Bookmarks can have a state of the API.
  const state =
    STAGES.find(
      (one) => one === filters.state || one.toLowerCase() === shownState(filters.state as ApiState, "basic"),
    ) ?? "";
  const found = usePreviousWhileLoading(
    useList("/api/v1/proposals", {
      query: {
        spaceId: context.space.id,
        q: q || undefined,
        label: label || undefined,
        stage: state || undefined,
        sort: state === "OPEN" || state === "UPCOMING" ? "endsAt" : "newest",
      },
    }),
  );
  const isFiltered = q !== "" || label !== "" || state !== "";
  // A space without proposals has no filters. Once shown, they stay, so that the search keeps its focus.
  const hasFilters = useRef(false);
  hasFilters.current ||= isFiltered || !!found.data?.length;
  return (
    <section>
      <h2 class="hidden">{text("proposals")}</h2>
      {hasFilters.current && (
        <div class="filters one-line">
          <SearchField
            label={text("search")}
            value={q}
            onSearch={(next) => filter({ q: next })}
            status={q && found.data ? text("found", { count: found.data.length }) : undefined}
          />
          <StateFilter value={state} onChange={(next) => filter({ state: next })} />
          <MoreMenu space={context.space} />
        </div>
      )}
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
        {(vote) =>
          vote.meeting ? (
            <MeetingVoteCard id={vote.id} vote={vote} among={found.data ?? []} />
          ) : (
            <VoteCard
              id={vote.id}
              title={vote.title}
              authorId={vote.authorId}
              state={vote.state}
              system={vote.system}
              startsAt={vote.startsAt}
              endsAt={vote.endsAt}
            >
              {vote.labels.length > 0 && <span dir="auto">{vote.labels.join(" · ")}</span>}
            </VoteCard>
          )
        }
      </PagedList>
    </section>
  );
}

function MoreMenu({ space }: { space: Schemas["Space"] }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Menu
        button={
          <>
            {text("tools")}
            <Icon name="down" />
          </>
        }
      >
        <li>
          <a href={`/s/${space.slug}/minutes`}>{text("minutes")}</a>
        </li>
        <li>
          <button type="button" onClick={() => setOpen(true)}>
            {text("calendar")}
          </button>
        </li>
      </Menu>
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

/** The empty state of a new space, with a link to invite people. */
function NoProposals({ context }: { context: SpaceContext }) {
  const isOwner = context.member?.role === "OWNER";
  return (
    <EmptyState icon="vote" title={text("no-proposals")}>
      {isOwner && (
        <a class="button" href={`/s/${context.space.slug}/begin`}>
          {text("invite")}
        </a>
      )}
    </EmptyState>
  );
}
