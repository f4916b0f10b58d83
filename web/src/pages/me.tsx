import "../common";
import { useState } from "preact/hooks";
import { useSpace } from "../api/names";
import type { Schemas } from "../api/types";
import { useList } from "../api/use";
import { VoteCard } from "../cards/vote-card";
import { Empty } from "../parts/list/empty";
import { List } from "../parts/list/list";
import { later } from "../parts/loading/later";
import { Skeleton } from "../parts/loading/skeleton";
import { Dialog } from "../parts/window/dialog";
import { choiceName } from "../words/choices";
import { words } from "../words/words";
import { Mine } from "./me/mine";

const text = words<typeof import("../words/me.en.json")>("me");

const Receipt = later(() => import("./vote/receipt"), ["ballot", "vote"], <Skeleton rows={1} lines={3} />);

/** All votes that I took part in, with the receipts. */
export default function Me() {
  return <Mine part="votes">{() => <Votes />}</Mine>;
}

function Votes() {
  const votes = useList("/api/v1/users/me/votes");
  return (
    <List of={votes} keyOf={(vote) => vote.proposalId} lines={3} empty={<NoVotes />}>
      {(vote) => <Vote vote={vote} />}
    </List>
  );
}

function Vote({ vote }: { vote: Schemas["MyVote"] }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <VoteCard
        id={vote.proposalId}
        title={vote.title}
        space={useSpace(vote.spaceId)?.name ?? null}
        state={vote.state}
        endsAt={vote.endsAt}
      >
        <span>{text.with("chose", { choice: <strong dir="auto">{choiceName(vote.choiceText)}</strong> })}</span>
        <button type="button" class="link" onClick={() => setOpen(true)}>
          {text("receipt")}
        </button>
      </VoteCard>
      {isOpen && (
        <Dialog title={text("receipt")} onClose={() => setOpen(false)}>
          <Receipt id={vote.proposalId} />
        </Dialog>
      )}
    </>
  );
}

function NoVotes() {
  return (
    <Empty icon="vote" title={text("no-votes")}>
      <p class="quiet">{text("no-votes.hint")}</p>
      <p>
        <a class="button" href="/">
          {text("no-votes.go")}
        </a>
      </p>
    </Empty>
  );
}
