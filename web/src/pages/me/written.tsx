import "../../common";
import { useSpace } from "../../api/names";
import type { Schemas } from "../../api/types";
import { useList } from "../../api/use";
import { VoteCard } from "../../cards/vote-card";
import { Empty } from "../../parts/list/empty";
import { List } from "../../parts/list/list";
import { words } from "../../words/words";
import { Mine } from "./mine";

const text = words<typeof import("../../words/me.en.json")>("me");

/** My proposals and drafts, the newest first. */
export default function Written() {
  return <Mine part="written">{() => <Proposals />}</Mine>;
}

function Proposals() {
  const proposals = useList("/api/v1/proposals", { query: { authorId: "me" } });
  return (
    <List of={proposals} keyOf={({ id }) => id} empty={<NothingWritten />}>
      {(proposal) => <Proposal proposal={proposal} />}
    </List>
  );
}

function Proposal({
  proposal: { id, title, authorId, spaceId, state, startsAt, endsAt },
}: {
  proposal: Schemas["ProposalSummary"];
}) {
  const space = useSpace(spaceId)?.name ?? null;
  return (
    <VoteCard
      id={id}
      title={title || null}
      authorId={authorId}
      space={space}
      state={state}
      startsAt={startsAt}
      endsAt={endsAt}
    >
      {state === "DRAFT" && <span>{text("draft")}</span>}
    </VoteCard>
  );
}

function NothingWritten() {
  return (
    <Empty icon="plus" title={text("no-written")}>
      <p class="quiet">{text("no-written.hint")}</p>
      <p>
        <a class="button" href="/write">
          {text("no-written.go")}
        </a>
      </p>
    </Empty>
  );
}
