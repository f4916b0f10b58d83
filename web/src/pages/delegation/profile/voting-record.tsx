import type { ComponentChildren } from "preact";
import { useGet, usePages } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { PagedList } from "../../../components/list/paged-list";
import { Section } from "../../../components/page/page";
import { RelativeTime } from "../../../components/text/time";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { formatWeight } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/voting-record.en.json")>("voting-record");

interface Props {
  space: Schemas["Space"];
  userId: string;
  /** Rendered between the received delegations and the ballots. */
  children: ComponentChildren;
}

/** A person's statement, weight and participation in a space, and their visible ballots with reasons. */
export function VotingRecord({ space, userId, children }: Props) {
  const delegate = useGet("/api/v1/spaces/{idOrSlug}/delegates/{userId}", {
    path: { idOrSlug: space.id, userId },
  }).data;
  const request = { path: { voterId: userId }, query: { spaceId: space.id } };
  const first = useGet("/api/v1/voters/{voterId}/ballots", request);
  const ballots = usePages(first, "/api/v1/voters/{voterId}/ballots", request);
  const participation = first.data?.participation;
  return (
    <>
      <div class="stack">
        {delegate?.statement && <blockquote dir="auto">{delegate.statement}</blockquote>}
        {space.token && (
          <p class="row">
            <strong>
              {delegate?.weight ? text("total", { weight: formatWeight(delegate.weight, space) }) : "\u00a0"}
            </strong>
            {participation && <strong>{text("participation", participation)}</strong>}
          </p>
        )}
        <p>
          {delegate
            ? text(space.token ? "received.token" : "received", {
                number: formatNumber(delegate.delegators),
                weight: formatWeight(delegate.received, space),
              })
            : "\u00a0"}
        </p>
        {children}
      </div>
      <Section title={text("ballots")}>
        <div class="stack">
          <p class="quiet">{text("left-out")}</p>
          <PagedList of={ballots} keyOf={({ proposalId }) => proposalId} lines={3} empty={<p>{text("none")}</p>}>
            {(ballot) => <BallotCard ballot={ballot} />}
          </PagedList>
        </div>
      </Section>
    </>
  );
}

function BallotCard({ ballot }: { ballot: Schemas["VoterBallot"] }) {
  return (
    <div class="card">
      <h3 dir="auto">
        <a href={`/p/${ballot.proposalId}`}>{ballot.title ?? text("untitled")}</a>
      </h3>
      <div class="facts">
        <strong dir="auto">{choiceName(ballot.choiceText) || text("blank")}</strong>
        <span>{text("weight", { weight: formatWeight(ballot.weight, ballot) })}</span>
        <RelativeTime at={ballot.firstCastAt} />
        {ballot.state === "CANCELED" && <span>{text("canceled")}</span>}
      </div>
      {ballot.reason && <blockquote dir="auto">{ballot.reason}</blockquote>}
    </div>
  );
}
