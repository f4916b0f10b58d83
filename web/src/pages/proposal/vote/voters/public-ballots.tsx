import "../../../chunks/ballot";
import { useList } from "../../../../api/queries";
import { ChoiceSummary } from "../../../../ballots/choice-summary";
import { PagedList } from "../../../../components/list/paged-list";
import { PeopleTable, PersonRow } from "../../../../components/list/people-table";
import { PersonById, PersonName } from "../../../../connected/person";
import { messages } from "../../../../i18n/messages";
import { formatWeight } from "../../../../i18n/weights";
import type { VoteProps } from "../../kind/vote-kind";
import { ballotSpecOf, isOnPaper } from "../ballot-spec";
import { useVoter } from "../voter-context";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");

/** Lists the public ballots of a vote: voter, weight, choice and reason. */
export default function PublicBallots({ proposal, kind }: VoteProps) {
  const ballots = useList("/api/v1/proposals/{id}/ballots", {
    path: { id: proposal.id },
    query: { largestFirst: kind.ranksBallots || undefined },
  });
  const slug = useVoter().space?.slug;
  const spec = ballotSpecOf(proposal);
  const columns = [text("weight"), ...(spec.rules.secret ? [] : [text("choice")])];
  return (
    <PagedList
      of={ballots}
      keyOf={({ voterId }) => voterId}
      empty={<p class="quiet">{text("standing.nothing")}</p>}
      frame={(rows) => <PeopleTable columns={columns}>{rows}</PeopleTable>}
    >
      {({ voterId, address, choice, weight, reason, castAt, castBy }) => {
        const person = <PersonById id={voterId} address={address} />;
        // Abbreviate, since the linked profile has the exact weight. For secret ballots it does not, so keep it exact.
        const amount = (
          <span title={formatWeight(weight, proposal)}>
            {formatWeight(weight, { ...proposal, short: kind.ranksBallots && !spec.rules.secret })}
          </span>
        );
        const ballot = (
          <div class="public-ballot">
            <ChoiceSummary {...spec} choice={choice} />
            {isOnPaper(proposal, { castAt }) && <p class="quiet small">{text("on-paper")}</p>}
            {castBy && <p class="quiet small">{text.with("cast-by", { name: <PersonName id={castBy} /> })}</p>}
            {reason && <blockquote dir="auto">{reason}</blockquote>}
          </div>
        );
        return (
          <PersonRow
            person={
              address && slug ? (
                <a class="profile-link" href={`/s/${slug}/delegates/${address}`}>
                  {person}
                </a>
              ) : (
                person
              )
            }
            cells={[amount, ballot].slice(0, columns.length)}
          />
        );
      }}
    </PagedList>
  );
}
