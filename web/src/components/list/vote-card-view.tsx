// Renders a vote in a list, and reserves room for the author and the tally. Pages use `VoteCard`, which loads them.

import type { ComponentChildren } from "preact";
import { messages } from "../../i18n/messages";
import { Avatar } from "../picture/avatar";
import { type ApiState, StateBadge, shownState } from "../text/badge";
import { RelativeTime } from "../text/time";
import { type CardTally, VoteCardTally } from "./vote-card-tally";

const text = messages<typeof import("../../i18n/common.en.json")>("common");
const ENDS_SOON = 24 * 3_600_000;

export interface VoteCardProps {
  id: string;
  title: string | null;
  /** The name of the space, where the list has votes of several. */
  space?: string | null | undefined;
  state: ApiState;
  /** The voting system, if the list has it. Otherwise it comes with the summary. */
  system?: string | undefined;
  /** Whether the heading of the list says the state already. */
  hidesState?: boolean;
  startsAt?: string | null;
  endsAt: string;
  /** More facts, such as its labels. */
  children?: ComponentChildren;
}

interface Props extends VoteCardProps {
  author?: { id: string; displayName: string; avatar: string | null } | null | undefined;
  summary: { voted: boolean; hidden: boolean; standing: CardTally | null; system?: string | null } | null;
}

export function VoteCardView({ author, summary, ...vote }: Props) {
  const { id, title, space, state, system, hidesState, children } = vote;
  // "Closed" does not say who has won.
  const hasWinners = shownState(state, system) === "closed" && shownState(state, "basic") === "accepted";
  return (
    <div class="card vote-card">
      {space !== undefined && (
        <p class="above" dir="auto">
          {space ?? "\u00a0"}
        </p>
      )}
      <h3 dir="auto">
        <a href={state === "DRAFT" ? `/write/${id}` : `/p/${id}`}>{title ?? text("untitled")}</a>
      </h3>
      {author && (
        <span class="card-author" title={author.displayName}>
          <Avatar id={author.id} name={author.displayName} picture={author.avatar} />
          <span class="hidden">{text("card.by", { name: author.displayName })}</span>
        </span>
      )}
      <div class="facts">
        {!hidesState && <CardStateBadge {...vote} summary={summary} />}
        <Timing {...vote} />
        {children}
      </div>
      {(state === "ACTIVE" || hasWinners) && <VoteCardTally summary={summary} isOver={hasWinners} />}
    </div>
  );
}

/** A vote without a ballot is no rejection, and only its summary tells. Until then it reads "Closed". */
export function CardStateBadge({ state, system, summary }: Props) {
  const mayBeEmpty = state === "DEFEATED" && !summary?.standing?.ballots;
  return <StateBadge state={state} system={mayBeEmpty ? null : (system ?? summary?.system)} />;
}

function Timing({ state, startsAt, endsAt }: VoteCardProps) {
  const left = new Date(endsAt).getTime() - Date.now();
  switch (state) {
    case "ACTIVE":
      return (
        <span class={left < ENDS_SOON ? "soon" : undefined}>
          {text.with("ends", { when: <RelativeTime at={endsAt} /> })}
        </span>
      );
    case "PENDING":
      return startsAt ? <RelativeTime at={startsAt} /> : null;
    case "SIGNING":
      return <span>{text("card.signing")}</span>;
    case "CANCELED":
      return <span>{text("card.withdrawn")}</span>;
    default:
      return state !== "DRAFT" && left < 0 ? <RelativeTime at={endsAt} /> : null;
  }
}
