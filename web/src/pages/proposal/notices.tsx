import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { Notice } from "../../components/page/notice";
import { PersonName } from "../../connected/person";
import { messages } from "../../i18n/messages";
import type { VoteProps } from "./kind/vote-kind";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

/** The id under which the platform itself cancels a vote that cannot have a result. */
const PLATFORM = "00000000-0000-0000-0000-000000000000";

/** The one notice above a proposal's text: that it is a draft, was stopped, or belongs to a runoff. */
export function ProposalNotices({ proposal, kind, canPropose }: VoteProps & { canPropose: boolean }) {
  const { id, authorId, state, cancellation, veto, runoffOf, runoffProposalId } = proposal;
  if (state === "DRAFT") {
    return <Notice remedy={link(`/write/${id}`, text("draft.write"))}>{text("draft")}</Notice>;
  }
  if (cancellation?.by === PLATFORM) {
    const again = canPropose && link(`/write?space=${proposal.spaceId}&copy=${id}`, text("copy"));
    return (
      <Notice icon="close" remedy={again}>
        {text(failureOf(cancellation.reason))}
      </Notice>
    );
  }
  if (cancellation) {
    const message = cancellation.by === authorId ? kind.texts.stoppedByAuthor : "canceled";
    return <StoppedNotice message={message} stop={cancellation} />;
  }
  if (veto) {
    return <StoppedNotice message="vetoed" stop={veto} />;
  }
  if (runoffProposalId) {
    return (
      <Notice icon="vote" remedy={link(`/p/${runoffProposalId}`, text("runoff.open"))}>
        {text("runoff.follows")}
      </Notice>
    );
  }
  return (
    runoffOf && (
      <p>
        {text("runoff.of")} <a href={`/p/${runoffOf}`}>{text("runoff.first")}</a>
      </p>
    )
  );
}

const link = (href: string, label: string) => <ButtonLink kind="small" label={label} href={href} />;

/** Says who stopped the proposal and why. A correction ends the reason with a link, which becomes a button. */
function StoppedNotice({ message, stop }: { message: Parameters<typeof text>[0]; stop: Schemas["Cancellation"] }) {
  const [, words, origin, path] = /^(.*) (\S+)(\/p\/[\da-f-]{36})$/.exec(stop.reason ?? "") ?? [];
  const successor = origin === location.origin && path;
  return (
    <Notice icon="close" remedy={successor && link(successor, text("successor"))}>
      <p>{text.with(message, { name: <PersonName id={stop.by} /> })}</p>
      <blockquote dir="auto">{successor ? words : stop.reason}</blockquote>
    </Notice>
  );
}

/** Maps the platform's English cancel reason to the key of a translated message. */
function failureOf(reason: string | null | undefined) {
  const kinds = [
    ["too many holders", "holders"],
    ["nodes", "nodes"],
    ["add up", "supply"],
    ["too many voters", "too-large"],
    ["still members", "trustees-left"],
    ["restored", "restored"],
    ["paper", "no-sheet"],
  ] as const;
  return `failed.${kinds.find(([words]) => reason?.includes(words))?.[1] ?? "not-opened"}` as const;
}
