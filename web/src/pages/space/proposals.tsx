import { useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { useList } from "../../api/use";
import { VoteCard } from "../../cards/vote-card";
import { Empty } from "../../parts/list/empty";
import { List } from "../../parts/list/list";
import { Search } from "../../parts/list/search";
import { useSteady } from "../../parts/loading/loaded";
import { Icon } from "../../parts/picture/icon";
import { useFilters } from "../../shell/filters";
import { words } from "../../words/words";
import { CalendarDialog } from "./calendar";
import type { Here } from "./frame";
import { mayPropose } from "./member-actions";
import { StateFilter } from "./state-filter";
import { Topics } from "./topics";

const text = words<typeof import("../../words/space.en.json")>("space");

/** The proposals of a space, to search and to filter by state and topic. */
export function Proposals({ here, query }: { here: Here; query: URLSearchParams }) {
  const [filters, filter] = useFilters(query, ["q", "state", "label"]);
  const { q, label } = filters;
  const state = filters.state as Schemas["ProposalState"] | "";
  const found = useSteady(
    useList("/api/v1/proposals", {
      query: {
        spaceId: here.space.id,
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
        <Search
          label={text("search")}
          value={q}
          onSearch={(next) => filter({ q: next })}
          status={q && found.data ? text("found", { count: found.data.length }) : undefined}
        />
        <StateFilter value={state} onChange={(next) => filter({ state: next })} />
        <Calendar space={here.space} />
      </div>
      <Topics of={found.data ?? []} value={label} onChange={(next) => filter({ label: next })} />
      <List
        of={found}
        keyOf={(vote) => vote.id}
        empty={
          isFiltered ? (
            <NothingFound onReset={() => filter({ q: "", label: "", state: "" })} />
          ) : (
            <NoProposals here={here} />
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
      </List>
    </section>
  );
}

function Calendar({ space }: { space: Schemas["Space"] }) {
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
    <Empty icon="search" title={text("nothing-found")}>
      <button type="button" class="button" onClick={onReset}>
        {text("show-all")}
      </button>
    </Empty>
  );
}

/** A new space: what comes here, and the first step for those who can take it. */
function NoProposals({ here }: { here: Here }) {
  const isOwner = here.member?.role === "OWNER";
  return (
    <Empty icon="vote" title={text("no-proposals")}>
      <p class="quiet">{text("no-proposals.hint")}</p>
      <p class="row">
        {mayPropose(here) && (
          <a class="button" href={`/write?space=${here.space.slug}`}>
            {text("write.first")}
          </a>
        )}
        {isOwner && (
          <a class="button" href={`/s/${here.space.slug}/begin`}>
            {text("invite")}
          </a>
        )}
      </p>
    </Empty>
  );
}
