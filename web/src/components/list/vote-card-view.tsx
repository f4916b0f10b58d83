// Renders a vote in a list, and reserves room for the tally. Pages use `VoteCard`, which loads it.

import type { ComponentChildren } from "preact";
import { messages } from "../../i18n/messages";
import { type ApiState, StateBadge } from "../text/badge";
import { RelativeTime } from "../text/time";
import { type CardTally, VoteCardTally } from "./vote-card-tally";

const text = messages<typeof import("../../i18n/common.en.json")>("common");
const UNCOUNTED: ApiState[] = ["DRAFT", "SIGNING", "PENDING", "CANCELED"];
const ENDS_SOON_MS = 24 * 3_600_000;

export interface VoteCardProps {
  id: string;
  title: string | null;
  /** The space's label, for lists with votes of several spaces. */
  space?: ComponentChildren;
  state: ApiState;
  /** The voting system, if the list has it. Otherwise it comes with the summary. */
  system?: string | undefined;
  /** Whether the heading of the list says the state already. */
  hidesState?: boolean;
  /** Whether to say so if the reader has no ballot. */
  saysNotVoted?: boolean;
  startsAt?: string | null;
  endsAt: string;
  /** More facts, such as its labels. */
  children?: ComponentChildren;
}

interface Props extends VoteCardProps {
  summary: { voted: boolean; hidden: boolean; standing: CardTally | null; system?: string | null } | null;
}

export function VoteCardView({ summary, ...vote }: Props) {
  const { id, title, space, state, hidesState, children } = vote;
  return (
    <div class="card vote-card">
      {space !== undefined && (
        <p class="above" dir="auto">
          {space}
        </p>
      )}
      <h3 dir="auto">
        <a href={state === "DRAFT" ? `/write/${id}` : `/p/${id}`}>{title ?? text("untitled")}</a>
      </h3>
      <div class="facts">
        {!hidesState && <CardStateBadge {...vote} summary={summary} />}
        <Timing {...vote} />
        {children}
      </div>
      {!UNCOUNTED.includes(state) && <VoteCardTally {...vote} summary={summary} />}
    </div>
  );
}

/** A defeated vote reads "Closed" until its summary shows ballots, because a vote without any is no rejection. */
export function CardStateBadge({ state, system, summary }: Props) {
  const mayBeEmpty = state === "DEFEATED" && !summary?.standing?.ballots;
  return <StateBadge state={state} system={mayBeEmpty ? null : (system ?? summary?.system)} />;
}

function Timing({ state, startsAt, endsAt }: VoteCardProps) {
  const millisLeft = new Date(endsAt).getTime() - Date.now();
  switch (state) {
    case "ACTIVE":
      return (
        <span class={millisLeft < ENDS_SOON_MS ? "soon" : undefined}>
          {text.with("ends", { when: <RelativeTime at={endsAt} /> })}
        </span>
      );
    case "PENDING":
      return startsAt && Date.parse(startsAt) > Date.now() ? (
        <span>{text.with("card.opens", { when: <RelativeTime at={startsAt} /> })}</span>
      ) : null;
    case "SIGNING":
      return <span>{text("card.signing")}</span>;
    case "CANCELED":
      return <span>{text("card.withdrawn")}</span>;
    default:
      return state !== "DRAFT" && millisLeft < 0 ? <RelativeTime at={endsAt} /> : null;
  }
}
