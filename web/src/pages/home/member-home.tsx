import { useSpaceName } from "../../api/lookups";
import { useGet, usePages } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";
import { Page, Section } from "../../components/page/page";
import { VoteCard } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";
import { formatWeight } from "../../i18n/weights";

const text = messages<typeof import("../../i18n/home.en.json")>("home");
const IneligibleVotes = lazy(() => import("./ineligible-votes"), ["eligibility"], null);

/** The start page for members: votes that wait for them, open votes they have cast, and recent results. */
export function MemberHome() {
  const overview = useGet("/api/v1/users/me/vote-overview");
  const { data } = overview;
  const pending = usePages({ ...overview, data: data?.pending ?? null }, "/api/v1/users/me/pending-votes");
  const ineligibleVotes = data?.ineligible;
  const nothing = <NothingPending isAllDone={ineligibleVotes?.length === 0} />;
  const summaryOf = (id: string) => data?.summaries.find(({ proposalId }) => proposalId === id) ?? null;
  return (
    <Page title={text("title")} lead={text("lead")}>
      <div class="columns">
        <div>
          <Section title={text("pending")}>
            <PagedList of={pending} keyOf={(vote) => vote.proposalId} lines={3} empty={nothing}>
              {(vote) => <PendingVoteCard vote={vote} summary={summaryOf(vote.proposalId)} />}
            </PagedList>
          </Section>
          {ineligibleVotes?.[0] && <IneligibleVotes votes={ineligibleVotes} />}
        </div>
        <div>
          {data ? <VotedSections votes={data.voted} summaryOf={summaryOf} /> : !overview.problem && <VotedSkeleton />}
        </div>
      </div>
    </Page>
  );
}

function PendingVoteCard({ vote, summary }: { vote: Schemas["PendingVote"]; summary: Schemas["VoteSummary"] | null }) {
  return (
    <VoteCard
      id={vote.proposalId}
      title={vote.title}
      space={useSpaceName(vote.spaceId)}
      state="ACTIVE"
      summary={summary}
      endsAt={vote.endsAt}
    >
      <span>{text("weight", { weight: formatWeight(vote.weight, vote) })}</span>
    </VoteCard>
  );
}

/** The empty state. A user without a space is led to find or create one. */
function NothingPending({ isAllDone }: { isAllDone: boolean }) {
  const spaces = useGet("/api/v1/users/me/spaces", { query: { limit: 1 } });
  const isNew = spaces.data?.items.length === 0;
  return (
    <EmptyState
      icon={isNew ? "people" : isAllDone ? "check" : "vote"}
      title={text(isNew ? "no-space" : isAllDone ? "all-done" : "none-pending")}
    >
      <p class="quiet">{text(isNew ? "no-space.hint" : "all-done.hint")}</p>
      <p class="row">
        <a class={isNew ? "button primary" : "button"} href="/spaces">
          {text("find-space")}
        </a>
        {isNew && (
          <a class="button" href="/spaces/new">
            {text("found-space")}
          </a>
        )}
      </p>
    </EmptyState>
  );
}

interface VotesProps {
  votes: readonly Schemas["MyVote"][];
  summaryOf(id: string): Schemas["VoteSummary"] | null;
}

function VotedSections({ votes, summaryOf }: VotesProps) {
  const open = votes.filter(({ state }) => state === "ACTIVE").sort((a, b) => a.endsAt.localeCompare(b.endsAt));
  const decided = votes.filter(({ state }) => state !== "ACTIVE").slice(0, 5);
  return (
    <>
      {open.length > 0 && (
        <Section title={text("open")}>
          <VoteList votes={open} summaryOf={summaryOf} />
        </Section>
      )}
      <Section title={text("decided")}>
        {decided.length > 0 ? (
          <VoteList votes={decided} summaryOf={summaryOf} />
        ) : (
          <p class="quiet">{text("nothing-decided")}</p>
        )}
      </Section>
    </>
  );
}

function VoteList({ votes, summaryOf }: VotesProps) {
  return (
    <ul class="cards">
      {votes.map((vote) => (
        <li key={vote.proposalId}>
          <VoteCard
            id={vote.proposalId}
            title={vote.title}
            state={vote.state}
            endsAt={vote.endsAt}
            summary={summaryOf(vote.proposalId)}
          />
        </li>
      ))}
    </ul>
  );
}

function VotedSkeleton() {
  return (
    <Section title={text("decided")}>
      <Skeleton rows={3} />
    </Section>
  );
}
