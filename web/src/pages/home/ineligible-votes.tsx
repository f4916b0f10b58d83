import { account } from "../../api/account/session";
import type { Schemas } from "../../api/types";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/eligibility.en.json")>("eligibility");

/** Lists the open votes in the user's spaces on which they cannot vote, each with the reason. */
export default function IneligibleVotes({ votes }: { votes: readonly Schemas["IneligibleVote"][] }) {
  return (
    <Section title={text("title")}>
      <ul class="cards">
        {votes.map(({ proposalId, title, reason }) => (
          <li key={proposalId} class="card">
            <h3 dir="auto">
              <a href={`/p/${proposalId}`}>{title ?? text("untitled")}</a>
            </h3>
            <p class="quiet">{text(reason === "NO_WEIGHT" && account.value?.wallet ? "NO_WEIGHT.wallet" : reason)}</p>
          </li>
        ))}
      </ul>
    </Section>
  );
}
