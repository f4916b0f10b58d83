// The tally on a vote's card: a bar, turnout, and the leader or outcome. Its line keeps its height while empty.

import { wholeThreshold } from "../../count/whole-threshold";
import { choiceName } from "../../i18n/choice-name";
import { intlFormatter } from "../../i18n/intl-cache";
import { messages } from "../../i18n/messages";
import { formatList, formatNumber, shareOf } from "../../i18n/numbers";
import { Icon } from "../picture/icon";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

export interface CardTally {
  ballots: number;
  voters: number;
  /** The quorum's comparison, cross-multiplied to whole numbers: `left` is what was reached, `right` what is needed. */
  quorum: { base: string; comparison: string; measured: string; left: string; right: string; reached: boolean };
  leading: string | null;
  winners: string[];
  /** Each option's share, in thousandths. Older versions of the service omit it. */
  shares?: number[];
}

interface Props {
  /** Null until the summary has loaded. */
  summary: { voted: boolean; hidden: boolean; standing: CardTally | null; system?: string | null } | null;
  state: string;
  saysNotVoted?: boolean;
}

export function VoteCardTally({ summary, state, saysNotVoted }: Props) {
  const standing = summary?.standing;
  const isOver = state !== "ACTIVE";
  const hasSides = summary?.system === "basic" || summary?.system === "optimistic";
  // A defeated yes/no vote needs no outcome text, because the badge already shows it.
  const outcome = summary && !(hasSides && state === "DEFEATED") && text.find(`card.${state}`);
  return (
    <>
      <CountBar shares={standing?.shares ?? []} hasSides={hasSides} isVoid={!!outcome} />
      <p class="card-line">
        {summary?.voted ? (
          <span class="fact voted">
            <Icon name="check" />
            {text("card.voted")}
          </span>
        ) : (
          summary && saysNotVoted && !isOver && <span class="fact unvoted">{text("card.unvoted")}</span>
        )}
        {summary?.hidden && <span>{text("card.hidden")}</span>}
        {standing && <Turnout {...standing} isOver={isOver} />}
        {outcome ? (
          <span>
            <strong>{outcome}</strong>
          </span>
        ) : (
          standing && !(isOver && hasSides) && <Leader {...standing} isOver={isOver} />
        )}
      </p>
    </>
  );
}

/** A stacked bar: for, against and abstain in that order, or other options by size. Grey if `isVoid`. */
function CountBar({ shares, hasSides, isVoid }: { shares: number[]; hasSides: boolean; isVoid: boolean }) {
  let end = 0;
  return (
    <svg
      class={isVoid ? "count-bar" : hasSides ? "count-bar sides" : "count-bar options"}
      viewBox="0 0 995 10"
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {(hasSides ? shares : [...shares].sort((one, other) => other - one)).map((share, i) => {
        end += share;
        return <rect key={i} x={end - share} width={share > 5 ? share - 5 : share} height="10" />;
      })}
    </svg>
  );
}

/** Shows how many have voted and, until the quorum is reached, the progress towards it. */
function Turnout({ ballots, voters, quorum: bar, isOver }: CardTally & { isOver: boolean }) {
  const { base, reached } = bar;
  const [left, right] = inWholeVotes(bar);
  const turnout = text("card.turnout", { ballots, voters });
  // A threshold of votes against blocks the proposal, so it is not shown as a quorum to reach.
  const hasQuorum = right !== "0" && base !== "AGAINST";
  // Rounded down, so that a missed quorum never reads as 100 %.
  const percent = Math.min(99, Math.floor(shareOf(left, right) * 100 + 1e-6));
  const share = intlFormatter("NumberFormat", { style: "percent" }).format(percent / 100);
  return (
    <>
      <span class="fact" role="img" aria-label={turnout} title={turnout}>
        <Icon name="people" />
        {formatNumber(ballots)}/{formatNumber(voters)}
      </span>
      {hasQuorum && !reached && !isOver && <span class="fact">{text("card.quorum", { share })}</span>}
    </>
  );
}

/** Returns [votes cast, whole votes needed]. A quorum of 1.5 needs two votes, so one vote is 50 %. */
function inWholeVotes({ comparison, measured, left, right }: CardTally["quorum"]): [string, string] {
  if (!/^[1-9]\d*$/.test(measured) || right === "0" || left === "0") {
    return [left, right];
  }
  const threshold = wholeThreshold(BigInt(right) * BigInt(measured), BigInt(left), comparison);
  return [measured, String(comparison === "GE" ? threshold : threshold + 1n)];
}

function Leader({ leading, winners, isOver }: CardTally & { isOver: boolean }) {
  const options = winners.length > 0 ? winners : leading === null ? [] : [leading];
  const option = (
    <strong>
      <bdi>{formatList(options.map(choiceName))}</bdi>
    </strong>
  );
  const key = winners.length > 0 ? "card.won" : isOver ? "card.most" : "card.leading";
  return options.length === 0 ? null : <span>{text.with(key, { option })}</span>;
}
