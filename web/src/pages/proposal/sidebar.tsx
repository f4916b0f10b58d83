// The sidebar of a proposal: its timeline, its rules, and buttons to share or stop it.

import type { Schemas } from "../../api/types";
import { Section } from "../../components/page/page";
import { CopyButton } from "../../components/text/copy-button";
import { Time } from "../../components/text/time";
import { intlFormatter } from "../../i18n/intl-cache";
import { messages } from "../../i18n/messages";
import { VoteRules } from "../../rules/vote-rules";
import type { ProposalContext } from "./proposal-context";
import { allowedStopActions } from "./stop-actions";
import { StopButton } from "./stop-button";
import { timelineOf } from "./timeline";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

interface Props {
  proposal: Schemas["Proposal"];
  context: ProposalContext;
  onChange(): void;
}

/** On a phone it is below the text. */
export function ProposalSidebar({ proposal, context, onChange }: Props) {
  const { state, system, rules, actions, endsAt, scheduledEndsAt } = proposal;
  const stopActions = allowedStopActions(proposal, context);
  return (
    <aside aria-label={text("about")}>
      <Section title={text("times")}>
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
          <p class="quiet small">{text(scheduledEndsAt < endsAt ? "moved.later" : "moved.earlier")}</p>
        )}
      </Section>
      {state !== "DRAFT" && (
        <Section title={text("rules")}>
          <VoteRules system={rules?.system ?? system} rules={rules ?? {}} scale={proposal} />
          {actions.length === 0 && <p class="quiet small">{text("no-actions")}</p>}
        </Section>
      )}
      <div class="row">
        {state !== "DRAFT" && <CopyButton value={`${location.origin}/p/${proposal.id}`} label={text("copy-link")} />}
        {stopActions.map((stopAction) => (
          <StopButton key={stopAction} stopAction={stopAction} proposal={proposal} onChange={onChange} />
        ))}
      </div>
      {context.isAuthor && state === "ACTIVE" && stopActions.length === 0 && (
        <p class="quiet small">{text("too-late-to-withdraw")}</p>
      )}
    </aside>
  );
}

/** For the printed page, because times leave out the current year. */
function yearOf(at: string, zone: string | null): string {
  return intlFormatter("DateTimeFormat", { year: "numeric", ...(zone && { timeZone: zone }) }).format(new Date(at));
}

/** Shows a placeholder until the space's time zone is known. */
export function TimelineTime({ at, zone }: { at: string; zone: string | null | undefined }) {
  return zone === undefined ? <span class="skeleton-line" /> : <Time at={at} zone={zone} />;
}
