import type { ComponentChildren } from "preact";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { Section } from "../../../components/page/page";
import { RelativeTime } from "../../../components/text/time";
import { PersonName } from "../../../connected/person";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { ProposalLink } from "./proposal-link";

const text = messages<typeof import("../../../i18n/space-log.en.json")>("space-log");

/** The public moderation log of a space. */
export function ModerationLog({ spaceId, more }: { spaceId: string; more: ComponentChildren }) {
  const entries = useList("/api/v1/proposals/moderation-log", { query: { spaceId } });
  return (
    <Section title={text("title")} more={more}>
      <PagedList of={entries} empty={<EmptyState title={text("empty")} />}>
        {(entry) => <LogEntryCard of={entry} />}
      </PagedList>
    </Section>
  );
}

function LogEntryCard({ of }: { of: Schemas["ModerationEntry"] }) {
  const comment = of.commentId ? `#comment-${of.commentId}` : "";
  return (
    <div class="card">
      <p>
        {text.with(of.action, {
          moderator: <PersonName id={of.moderatorId} />,
          person: of.userId ? <PersonName id={of.userId} /> : text("somebody"),
        })}
      </p>
      {of.reason && <blockquote dir="auto">{of.reason}</blockquote>}
      <div class="facts">
        <RelativeTime at={of.actedAt} />
        {of.mutedUntil && <span>{text("muted-until", { time: formatTime(new Date(of.mutedUntil)) })}</span>}
        {of.proposalId && !of.fileKey && <a href={`/p/${of.proposalId}${comment}`}>{text("to-proposal")}</a>}
        {of.proposalId && of.fileKey && <ProposalLink id={of.proposalId} />}
      </div>
    </div>
  );
}
