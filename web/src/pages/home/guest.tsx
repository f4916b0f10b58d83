import { useSpace } from "../../api/names";
import type { Schemas } from "../../api/types";
import { useGet } from "../../api/use";
import { VoteCard } from "../../cards/vote-card";
import { Empty } from "../../parts/list/empty";
import { Show } from "../../parts/loading/loaded";
import { Skeleton } from "../../parts/loading/skeleton";
import { Page, Section } from "../../parts/page/page";
import { words } from "../../words/words";
import { Circle } from "./circle";

const text = words<typeof import("../../words/home.en.json")>("home");
const STEPS = ["register", "space", "vote"] as const;

/** What this is in one sentence, how to begin, and what is being decided in public. */
export function Guest() {
  const open = useGet("/api/v1/proposals", { query: { state: "ACTIVE", sort: "endsAt", limit: 6 } });
  return (
    <div class="welcome">
      <Page title={text("guest.title")} lead={text("guest.lead")} actions={<Circle />}>
        <p class="row">
          <a class="button primary" href="/register">
            {text("guest.begin")}
          </a>
          <a class="button" href="/spaces">
            {text("find-space")}
          </a>
        </p>
        <Section title={text("guest.open")}>
          <Show of={open} waiting={<Skeleton rows={6} lines={3} />}>
            {({ items }) => (items.length > 0 ? <PublicVotes votes={items} /> : <NothingPublic />)}
          </Show>
        </Section>
        <Section title={text("guest.how")}>
          <ol class="steps">
            {STEPS.map((step) => (
              <li key={step}>
                <h3>{text(`step.${step}`)}</h3>
                <p class="quiet">{text(`step.${step}.hint`)}</p>
              </li>
            ))}
          </ol>
        </Section>
      </Page>
    </div>
  );
}

function PublicVotes({ votes }: { votes: readonly Schemas["ProposalSummary"][] }) {
  return (
    <ul class="cards two">
      {votes.map((vote) => (
        <li key={vote.id}>
          <PublicVote vote={vote} />
        </li>
      ))}
    </ul>
  );
}

function PublicVote({ vote }: { vote: Schemas["ProposalSummary"] }) {
  const space = useSpace(vote.spaceId)?.name ?? null;
  return <VoteCard id={vote.id} title={vote.title} space={space} state={vote.state} endsAt={vote.endsAt} />;
}

function NothingPublic() {
  return (
    <Empty icon="vote" title={text("guest.nothing")}>
      <p class="quiet">{text("guest.nothing.hint")}</p>
    </Empty>
  );
}
