import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { SpaceLabel } from "../../../connected/space-label";
import { VoteCard } from "../../../connected/vote-card";
import { messages } from "../../../i18n/messages";
import { ActivityLayout } from "./layout";

const text = messages<typeof import("../../../i18n/me.en.json")>("me");

/** The page that lists the user's proposals and drafts, the newest first. */
export default function MyProposalsPage() {
  return <ActivityLayout part="written">{() => <MyProposalList />}</ActivityLayout>;
}

function MyProposalList() {
  const proposals = useList("/api/v1/proposals", { query: { authorId: "me" } });
  return (
    <PagedList of={proposals} empty={<NothingWritten />}>
      {(proposal) => <MyProposalCard proposal={proposal} />}
    </PagedList>
  );
}

function MyProposalCard({ proposal }: { proposal: Schemas["ProposalSummary"] }) {
  const { id, title, spaceId, state, system, startsAt, endsAt } = proposal;
  return (
    <VoteCard {...{ id, state, system, startsAt, endsAt }} title={title || null} space={<SpaceLabel id={spaceId} />} />
  );
}

function NothingWritten() {
  return (
    <EmptyState icon="plus" title={text("no-written")}>
      <p>
        <ButtonLink label={text("no-written.go")} href="/write" />
      </p>
    </EmptyState>
  );
}
