import { useSpaceName } from "../../api/lookups";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { EmptyState } from "../../components/list/empty-state";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Page, Section } from "../../components/page/page";
import { VoteCard } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";
import { HeroIllustration } from "./hero-illustration";

const text = messages<typeof import("../../i18n/home.en.json")>("home");
const STEPS = ["register", "space", "vote"] as const;

/** The start page for guests: an introduction, open public votes, and how to begin. */
export function GuestHome() {
  const open = useGet("/api/v1/proposals", { query: { state: "ACTIVE", sort: "endsAt", limit: 6 } });
  return (
    <div class="welcome">
      <Page title={text("guest.title")} lead={text("guest.lead")} actions={<HeroIllustration />}>
        <p class="row">
          <a class="button primary" href="/register">
            {text("guest.begin")}
          </a>
          <a class="button" href="/spaces">
            {text("find-space")}
          </a>
        </p>
        <Section title={text("guest.open")}>
          <Await of={open} fallback={<Skeleton rows={6} lines={3} />}>
            {({ items }) => (items.length > 0 ? <PublicVotes votes={items} /> : <NothingPublic />)}
          </Await>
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
  const space = useSpaceName(vote.spaceId);
  return <VoteCard id={vote.id} title={vote.title} space={space} state={vote.state} endsAt={vote.endsAt} />;
}

function NothingPublic() {
  return (
    <EmptyState icon="vote" title={text("guest.nothing")}>
      <p class="quiet">{text("guest.nothing.hint")}</p>
    </EmptyState>
  );
}
