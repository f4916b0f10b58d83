import { useState } from "preact/hooks";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Dialog } from "../../../components/overlay/dialog";
import { SpaceLabel } from "../../../connected/space-label";
import { VoteCard } from "../../../connected/vote-card";
import { isEncrypted, isPaper } from "../../../count/model";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { ActivityLayout } from "./layout";

const text = messages<typeof import("../../../i18n/me.en.json")>("me");

const BallotReceipt = lazy(
  () => import("../../proposal/vote/ballot-receipt"),
  ["ballot", "vote"],
  <Skeleton rows={1} lines={3} />,
);

/** The page that lists the user's votes, with their receipts. */
export default function MyVotesPage() {
  return <ActivityLayout part="votes">{() => <MyVoteList />}</ActivityLayout>;
}

function MyVoteList() {
  const votes = useList("/api/v1/users/me/votes");
  return (
    <PagedList of={votes} keyOf={(vote) => vote.proposalId} lines={3} empty={<NoVotes />}>
      {(vote) => <MyVoteCard vote={vote} />}
    </PagedList>
  );
}

function MyVoteCard({ vote }: { vote: Schemas["MyVote"] }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <VoteCard
        id={vote.proposalId}
        title={vote.title}
        space={<SpaceLabel id={vote.spaceId} />}
        state={vote.stoppedAs ?? vote.state}
        endsAt={vote.endsAt}
      >
        {isEncrypted(vote.choice) || isPaper(vote.choice) ? (
          <span>{text("chose.secret")}</span>
        ) : (
          <span>{text.with("chose", { choice: <strong dir="auto">{choiceName(vote.choiceText)}</strong> })}</span>
        )}
        <button type="button" class="link" onClick={() => setOpen(true)}>
          {text("receipt")}
        </button>
      </VoteCard>
      {isOpen && (
        <Dialog title={text("receipt")} onClose={() => setOpen(false)}>
          <BallotReceipt id={vote.proposalId} />
        </Dialog>
      )}
    </>
  );
}

function NoVotes() {
  return (
    <EmptyState icon="vote" title={text("no-votes")}>
      <p>
        <ButtonLink label={text("no-votes.go")} href="/" />
      </p>
    </EmptyState>
  );
}
