import { useGet, usePages } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { lazy } from "../../components/loading/lazy";
import { Section } from "../../components/page/page";
import { SpaceLabel } from "../../connected/space-label";
import { VoteCard } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/home.en.json")>("home");
const MyMeetings = lazy(() => import("./my-meetings"), ["meeting"], null, "at-once");
const MeetingVoteCard = lazy(() => import("../../connected/meeting-vote-card"), ["meeting-card"], null, "at-once");
const IneligibleVotes = lazy(() => import("./ineligible-votes"), ["eligibility"], null);

/** The start page for members: votes that wait for them, open votes they have cast, and recent results. */
export default function MemberHome() {
  const overview = useGet("/api/v1/users/me/vote-overview");
  const { data } = overview;
  const pending = usePages({ ...overview, data: data?.pending ?? null }, "/api/v1/users/me/pending-votes");
  const meetings = useGet("/api/v1/meetings", { query: { mine: true } }).data?.items;
  // Votes in which a delegate has voted get their own section, but only once all pages are loaded: otherwise the main
  // list could become empty and lose its "more" button.
  const votedByDelegates = pending.data?.filter((vote) => vote.delegateVoted && !pending.hasMore);
  const waiting = { ...pending, data: pending.data?.filter((vote) => !votedByDelegates?.includes(vote)) ?? null };
  const ineligibleVotes = data?.ineligible;

  const summaryOf = (id: string) => data?.summaries.find(({ proposalId }) => proposalId === id) ?? null;
  return (
    <div class="columns">
      <div>
        {meetings?.[0] && <MyMeetings meetings={meetings} />}
        {waiting.data?.length === 0 ? (
          !meetings?.[0] && !votedByDelegates?.[0] && <NothingPending />
        ) : (
          <Section title={text("pending")}>
            <PagedList of={waiting} keyOf={(vote) => vote.proposalId} lines={3} empty={null}>
              {(vote) => <PendingVoteCard vote={vote} summary={summaryOf(vote.proposalId)} />}
            </PagedList>
          </Section>
        )}
        {votedByDelegates?.[0] && (
          <Section title={text("delegates")}>
            <ul class="cards">
              {votedByDelegates.map((vote) => (
                <li key={vote.proposalId}>
                  <PendingVoteCard vote={vote} summary={summaryOf(vote.proposalId)} />
                </li>
              ))}
            </ul>
          </Section>
        )}
        {ineligibleVotes?.[0] && <IneligibleVotes votes={ineligibleVotes} />}
      </div>
      <div>{data && <VotedSections votes={data.voted} summaryOf={summaryOf} />}</div>
    </div>
  );
}

function PendingVoteCard({ vote, summary }: { vote: Schemas["PendingVote"]; summary: Schemas["VoteSummary"] | null }) {
  return (
    <VoteCard
      id={vote.proposalId}
      title={vote.title}
      space={<SpaceLabel id={vote.spaceId} />}
      state="ACTIVE"
      summary={summary}
      endsAt={vote.endsAt}
      hidesState
    />
  );
}

/** The empty state. A user without a space is led to find or create one. */
function NothingPending() {
  const spaces = useGet("/api/v1/users/me/spaces", { query: { limit: 1 } });
  return spaces.data?.items.length === 0 ? (
    <EmptyState icon="people" title={text("no-space")}>
      <p class="row">
        <ButtonLink kind="primary" label={text("found-space")} href="/spaces/new" />
        <ButtonLink label={text("find-space")} href="/spaces" />
      </p>
    </EmptyState>
  ) : (
    <EmptyState icon="vote" title={text("none-pending")}>
      <ButtonLink label={text("my-spaces")} href="/spaces" />
    </EmptyState>
  );
}

interface VotesProps {
  votes: readonly Schemas["MyVote"][];
  summaryOf(id: string): Schemas["VoteSummary"] | null;
}

function VotedSections({ votes, summaryOf }: VotesProps) {
  const open = votes.filter(({ state }) => state === "ACTIVE").sort((a, b) => a.endsAt.localeCompare(b.endsAt));
  const decided = votes
    .filter(({ state }) => state !== "ACTIVE")
    .sort((a, b) => b.endsAt.localeCompare(a.endsAt))
    .slice(0, 5);
  return (
    <>
      <VoteSection title={text("open")} votes={open} summaryOf={summaryOf} />
      <VoteSection title={text("decided")} votes={decided} summaryOf={summaryOf} />
    </>
  );
}

function VoteSection({ title, votes, summaryOf }: VotesProps & { title: string }) {
  return votes.length === 0 ? null : (
    <Section title={title}>
      <ul class="cards">
        {votes.map((vote) => (
          <li key={vote.proposalId}>
            {vote.meeting ? (
              <MeetingVoteCard
                id={vote.proposalId}
                vote={{ ...vote, state: vote.stoppedAs ?? vote.state }}
                among={votes}
                space={<SpaceLabel id={vote.spaceId} />}
              />
            ) : (
              <CastVoteCard vote={vote} summary={summaryOf(vote.proposalId)} />
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}

function CastVoteCard({ vote, summary }: { vote: Schemas["MyVote"]; summary: Schemas["VoteSummary"] | null }) {
  return (
    <VoteCard
      {...vote}
      id={vote.proposalId}
      space={<SpaceLabel id={vote.spaceId} />}
      state={vote.stoppedAs ?? vote.state}
      system={summary?.system}
      hidesState={vote.state === "ACTIVE"}
      summary={summary}
    />
  );
}
