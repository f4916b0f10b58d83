import type { JSX } from "preact";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { Avatar } from "../../components/picture/avatar";
import { ProgressBar } from "../../components/picture/progress-bar";
import { StateBadge } from "../../components/text/badge";
import { choiceName } from "../../i18n/choice-name";
import { messages } from "../../i18n/messages";
import { formatWeight, type WeightScale } from "../../i18n/weights";

const text = messages<typeof import("../../i18n/showcase.en.json")>("showcase");
const MIN_BALLOTS = 3;
const MAX_VOTES_TRIED = 5;
const SIDES = [
  ["For", "good"],
  ["Against", "danger"],
  ["Abstain", "quiet"],
] as const;

/** Shows guests the latest accepted proposal of the first showcased space that has one, or else a labelled example. */
export default function LatestResult({ spaces: [space, ...others], singleOrganisation }: Schemas["Showcase"]) {
  const accepted = useGet(space ? "/api/v1/proposals" : null, {
    query: { spaceId: space?.id, stage: "ACCEPTED", sort: "-endsAt", limit: 20 },
  });
  if (!space) {
    return singleOrganisation ? null : <ExampleResult />;
  }
  // Skip the votes of meetings, because a meeting may have repeated the vote.
  const votes = accepted.data?.items.filter(({ system, meeting }) => system === "basic" && !meeting) ?? [];
  const fallback = <LatestResult spaces={others} singleOrganisation={singleOrganisation} />;
  return (
    (accepted.data ?? accepted.problem) && (
      <FirstResult space={space} votes={votes.slice(0, MAX_VOTES_TRIED)} fallback={fallback} />
    )
  );
}

interface Props {
  space: Schemas["Space"];
  votes: readonly Schemas["ProposalSummary"][];
  fallback: JSX.Element;
}

/** Shows the first result that is not sealed and has enough ballots not to be a test vote. */
function FirstResult({ space, votes: [vote, ...older], fallback }: Props) {
  const { data, problem } = useGet(vote ? "/api/v1/proposals/{id}/result" : null, { path: { id: vote?.id ?? "" } });
  if (!vote || problem) {
    return fallback;
  }
  if (!data || data.result.sealed || Number(data.result.cast.ballots) < MIN_BALLOTS) {
    return data && <FirstResult space={space} votes={older} fallback={fallback} />;
  }
  const { scores, cast } = data.result;
  return (
    <div class="card">
      <p class="hero-source">
        <Avatar id={space.id} name={space.name} picture={space.logo} />
        <bdi dir="auto">{space.name}</bdi>
        <StateBadge state={vote.state} system={vote.system} />
      </p>
      <h2 dir="auto">
        <a href={`/p/${vote.id}`}>{vote.title}</a>
      </h2>
      <ScoreBars scores={scores.map(({ score }) => score)} total={cast.weight} scale={space} />
      <p class="hero-check">
        <span>{text("recount")}</span>
        <ButtonLink kind="small" icon="search" label={text("check")} href={`/p/${vote.id}/check`} />
      </p>
    </div>
  );
}

function ExampleResult() {
  return (
    <div class="card">
      <p class="hero-source">
        <bdi>{text("example")}</bdi>
        <StateBadge state="COMPLETED" system="basic" />
      </p>
      <h2>{text("example.title")}</h2>
      <ScoreBars scores={["34", "9", "3"]} total="46" scale={{}} />
      <p class="hero-check">{text("recount")}</p>
    </div>
  );
}

function ScoreBars({ scores, total, scale }: { scores: readonly string[]; total: string; scale: WeightScale }) {
  return (
    <ul class="hero-sides">
      {SIDES.slice(0, scores.length).map(([label, tone], i) => (
        <li key={label}>
          {choiceName(label)}
          <bdi>{formatWeight(scores[i] ?? "0", scale)}</bdi>
          <ProgressBar label={choiceName(label)} part={scores[i] ?? "0"} whole={total} tone={tone} />
        </li>
      ))}
    </ul>
  );
}
