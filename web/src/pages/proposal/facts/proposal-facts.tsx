// The rules of a proposal: four facts, the rest folded, and buttons to share, duplicate or stop it.

import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { CopyButton } from "../../../components/text/copy-button";
import { Time } from "../../../components/text/time";
import { fillsSeats } from "../../../count/model";
import { intlFormatter } from "../../../i18n/intl-cache";
import { messages } from "../../../i18n/messages";
import { canManage } from "../../../rules/roles";
import { VoteRules } from "../../../rules/vote-rules";
import type { ProposalContext } from "../proposal-context";
import { timelineOf } from "../timeline";
import type { CountedQuorum } from "./fact-texts";
import { KeyFacts } from "./key-facts";

const text = messages<typeof import("../../../i18n/proposal.en.json")>("proposal");

const StopButtons = lazy(() => import("../stop-buttons"), [], null, "at-once");
const WithdrawCandidate = lazy(() => import("../withdraw-candidate"), [], null);

interface Props {
  proposal: Schemas["Proposal"];
  context: ProposalContext;
  quorum: CountedQuorum | undefined;
  onChange(): void;
  onWithdrawn(all: number[]): void;
}

export function ProposalFacts({ proposal, context, quorum, onChange, onWithdrawn }: Props) {
  const { state, system, rules, endsAt, scheduledEndsAt } = proposal;
  const write = `/write?space=${proposal.spaceId}`;
  const stopActions = context.kind.stopActions(context);
  return (
    <aside aria-label={text("about")}>
      {state !== "DRAFT" && <KeyFacts {...{ proposal, quorum }} kind={context.kind} />}
      <details open={state === "DRAFT"}>
        <summary>{text("rules")}</summary>
        <div class="stack small">
          <ol class="timeline">
            {timelineOf(proposal).map(({ name, at, phase }) => (
              <li key={name} class={phase} aria-current={phase === "next" ? "step" : undefined}>
                <span data-year={context.zone === undefined ? undefined : yearOf(at, context.zone)}>
                  {text(`step.${name}`)}
                </span>
                <TimelineTime at={at} zone={context.zone} />
              </li>
            ))}
          </ol>
          {scheduledEndsAt && (
            <p class="quiet small">
              {text(rules?.ending?.chair ? "moved.chair" : scheduledEndsAt < endsAt ? "moved.later" : "moved.earlier")}
            </p>
          )}
          {state !== "DRAFT" && <VoteRules system={rules?.system ?? system} rules={rules ?? {}} scale={proposal} />}
        </div>
      </details>
      <div class="row">
        {state !== "DRAFT" && <CopyButton value={`${location.origin}/p/${proposal.id}`} label={text("copy-link")} />}
        {stopActions.includes("withdraw") && !proposal.runoffOf && (
          <ButtonLink kind="small" label={text("correct")} href={`${write}&correct=${proposal.id}`} />
        )}
        {context.canPropose && <ButtonLink kind="small" label={text("copy")} href={`${write}&copy=${proposal.id}`} />}
        {canManage(context.role) && fillsSeats(rules ?? {}) && (state === "PENDING" || state === "ACTIVE") && (
          <WithdrawCandidate proposal={proposal} onWithdrawn={onWithdrawn} />
        )}

        {stopActions.length > 0 && <StopButtons stopActions={stopActions} proposal={proposal} onChange={onChange} />}
      </div>
    </aside>
  );
}

/** The year of a time, for the printed page: on screen, times omit the current year. */
function yearOf(at: string, zone: string | null): string {
  return intlFormatter("DateTimeFormat", { year: "numeric", ...(zone && { timeZone: zone }) }).format(new Date(at));
}

/** Shows a placeholder until the space's time zone is known. */
export function TimelineTime({ at, zone }: { at: string; zone: string | null | undefined }) {
  return zone === undefined ? <span class="skeleton-line" /> : <Time at={at} zone={zone} />;
}
