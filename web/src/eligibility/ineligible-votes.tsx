import "../common";
import type { Schemas } from "../api/types";
import { Section } from "../parts/page/page";
import { words } from "../words/words";

const text = words<typeof import("../words/eligibility.en.json")>("eligibility");

/** The open votes in my spaces on which I cannot vote, each with the reason. */
export default function IneligibleVotes({ votes }: { votes: readonly Schemas["IneligibleVote"][] }) {
  return (
    <Section title={text("title")}>
      <ul class="cards">
        {votes.map(({ proposalId, title, reason }) => (
          <li key={proposalId} class="card">
            <h3 dir="auto">
              <a href={`/p/${proposalId}`}>{title ?? text("untitled")}</a>
            </h3>
            <p class="quiet">{text(reason)}</p>
          </li>
        ))}
      </ul>
    </Section>
  );
}
