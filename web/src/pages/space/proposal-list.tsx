import { useRef, useState } from "preact/hooks";
import { useGet, useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { Button, ButtonLink } from "../../components/form/button";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { SearchField } from "../../components/list/search-field";
import { usePreviousWhileLoading } from "../../components/loading/await";
import { Menu } from "../../components/overlay/menu";
import { Icon } from "../../components/picture/icon";
import { type ApiState, shownState } from "../../components/text/badge";
import { messages } from "../../i18n/messages";
import { useUrlFilters } from "../../shell/use-url-filters";
import { CalendarDialog } from "./calendar-dialog";
import { EntrySections } from "./entry-sections";
import { entriesOf, FilteredCard } from "./kind/entry-kinds";
import type { SpaceContext } from "./space-context";
import { STAGES, StateFilter } from "./state-filter";
import { ChosenTopic, useTopics } from "./topic-filter";

const text = messages<typeof import("../../i18n/space.en.json")>("space");

/** The list of a space's proposals, with a search and filters for state and topic. */
export function ProposalList({ context, query }: { context: SpaceContext; query: URLSearchParams }) {
  const [filters, filter] = useUrlFilters(query, ["q", "state", "label"]);
  const { q, label } = filters;
  // Bookmarked URLs may contain an API state instead of a stage, so accept both.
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
        sort: state === "" ? "current" : state === "OPEN" || state === "UPCOMING" ? "endsAt" : "-endsAt",
      },
    }),
  );
  const isFiltered = q !== "" || label !== "" || state !== "";
  const meetings = useMeetings(context);
  const entries = found.data && meetings && entriesOf(found.data, meetings, Date.now());
  const topics = useTopics(found.data ?? []);
  // A space without proposals has no filters. Once shown, they stay, so that the search keeps its focus.
  const hasFilters = useRef(false);
  hasFilters.current ||= isFiltered || !!entries?.length;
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
          <MoreMenu space={context.space} topics={topics} onTopic={(next) => filter({ label: next })} />
        </div>
      )}
      {label && <ChosenTopic label={label} onRemove={() => filter({ label: "" })} />}
      {isFiltered ? (
        <PagedList
          of={found}
          keyOf={(vote) => vote.id}
          empty={<NothingFound onReset={() => filter({ q: "", label: "", state: "" })} />}
        >
          {(vote) => <FilteredCard vote={vote} among={found.data ?? []} isMember={!!context.member} />}
        </PagedList>
      ) : (
        <PagedList
          of={{ ...found, data: entries }}
          empty={<NoProposals context={context} />}
          frame={() => <EntrySections entries={entries ?? []} isMember={!!context.member} />}
        >
          {() => null}
        </PagedList>
      )}
    </section>
  );
}

/** The meetings of the space that may be current; null while they load. */
function useMeetings({ space, kind: { meetingsQuery: query } }: SpaceContext): Schemas["MeetingSummary"][] | null {
  const { data, problem } = useGet(query ? "/api/v1/meetings" : null, { query: query ?? {} });
  return data?.items.filter(({ spaceId }) => spaceId === space.id) ?? (!query || problem ? [] : null);
}

interface MoreMenuProps {
  space: Schemas["Space"];
  topics: string[];
  onTopic(label: string): void;
}

function MoreMenu({ space, topics, onTopic }: MoreMenuProps) {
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
        {topics.map((topic) => (
          <li key={topic}>
            <button type="button" onClick={() => onTopic(topic)}>
              {text("topic", { topic })}
            </button>
          </li>
        ))}
      </Menu>
      {isOpen && <CalendarDialog space={space} onClose={() => setOpen(false)} />}
    </>
  );
}

function NothingFound({ onReset }: { onReset(): void }) {
  return (
    <EmptyState icon="search" title={text("nothing-found")}>
      <Button label={text("show-all")} onClick={onReset} />
    </EmptyState>
  );
}

/** The empty state of a new space, with a link to invite people. */
function NoProposals({ context }: { context: SpaceContext }) {
  const isOwner = context.member?.role === "OWNER";
  return (
    <EmptyState icon="vote" title={text("no-proposals")}>
      {isOwner && <ButtonLink label={text("invite")} href={`/s/${context.space.slug}/begin`} />}
    </EmptyState>
  );
}
