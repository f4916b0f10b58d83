import type { Schemas } from "../../api/types";
import { Notice } from "../../components/page/notice";
import { PersonName } from "../../connected/person";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

/** Cancels a secret vote that cannot have a result. */
const PLATFORM = "00000000-0000-0000-0000-000000000000";

/** The notices above a proposal's text: that it is a draft, was stopped, or belongs to a runoff. */
export function ProposalNotices({ proposal }: { proposal: Schemas["Proposal"] }) {
  const { id, authorId, state, cancellation, veto, runoffOf, runoffProposalId } = proposal;
  return (
    <>
      {state === "DRAFT" && (
        <Notice icon="alert">
          <p>{text("draft")}</p>
          <a class="button" href={`/write/${id}`}>
            {text("draft.write")}
          </a>
        </Notice>
      )}
      {cancellation?.by === PLATFORM && <Notice icon="close">{text(failureOf(cancellation.reason))}</Notice>}
      {cancellation && cancellation.by !== PLATFORM && (
        <StoppedNotice kind={cancellation.by === authorId ? "withdrawn" : "canceled"} stop={cancellation} />
      )}
      {!cancellation && veto && <StoppedNotice kind="vetoed" stop={veto} />}
      {runoffProposalId && (
        <Notice icon="vote">
          <p>
            {text("runoff.follows")} <a href={`/p/${runoffProposalId}`}>{text("runoff.open")}</a>
          </p>
        </Notice>
      )}
      {runoffOf && (
        <Notice icon="vote">
          <p>
            {text("runoff.of")} <a href={`/p/${runoffOf}`}>{text("runoff.first")}</a>
          </p>
        </Notice>
      )}
    </>
  );
}

/** Who stopped it and why. */
function StoppedNotice({ kind, stop }: { kind: "withdrawn" | "canceled" | "vetoed"; stop: Schemas["Cancellation"] }) {
  return (
    <Notice icon="close">
      <p>{text.with(kind, { name: <PersonName id={stop.by} /> })}</p>
      <blockquote dir="auto">{stop.reason}</blockquote>
    </Notice>
  );
}

/** The platform gives its reason in English. */
function failureOf(reason: string | null | undefined) {
  const kinds = [
    ["too many voters", "too-large"],
    ["still members", "trustees-left"],
    ["restored", "restored"],
  ] as const;
  return `failed.${kinds.find(([words]) => reason?.includes(words))?.[1] ?? "not-opened"}` as const;
}
