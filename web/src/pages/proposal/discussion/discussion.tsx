import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { useGet, usePages } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { ButtonLink } from "../../../components/form/button";
import { FormButton } from "../../../components/form/form-button";
import { PagedList } from "../../../components/list/paged-list";
import { Section } from "../../../components/page/page";
import { PersonName } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { LoadingPlaceholder } from "../loading-placeholder";
import type { ProposalContext } from "../proposal-context";
import { ReasonField } from "../reason-field";
import { CommentForm } from "./comment-form";
import { ThreadView } from "./thread-view";
import { groupIntoThreads, withLocalChanges } from "./threads";

const text = messages<typeof import("../../../i18n/discussion.en.json")>("discussion");

interface Props {
  proposal: Schemas["Proposal"];
  context: ProposalContext;
}

/** The discussion of a proposal: its threads, the comment form, and the moderators' button to close it. */
export default function Discussion({ proposal: { id }, context }: Props) {
  const input = { path: { id }, query: { limit: 50 } };
  const first = useGet("/api/v1/proposals/{id}/comments", input);
  const comments = usePages(first, "/api/v1/proposals/{id}/comments", input);
  const discussion = first.data?.discussion;
  const [changed, setChanged] = useState<ReadonlyMap<string, Schemas["Comment"]>>(new Map());
  const recordChange = (comment: Schemas["Comment"]) => setChanged((all) => new Map(all).set(comment.id, comment));

  const isOpen = discussion?.open ?? true;
  const canWrite = isOpen && context.member != null;
  // Render everything together, to avoid layout shift.
  const isKnown = context.member !== undefined && (first.data ?? first.problem) !== null;
  const threads = { ...comments, data: comments.data && groupIntoThreads(withLocalChanges(comments.data, changed)) };
  return (
    <Section title={text("title")}>
      {isKnown ? (
        <div class="stack">
          {discussion && <ClosedNotice discussion={discussion} />}
          <PagedList of={threads} keyOf={({ first }) => first.id} lines={3} empty={null}>
            {(thread) => <ThreadView thread={thread} context={context} canWrite={canWrite} onChange={recordChange} />}
          </PagedList>
          {isOpen && <CommentFormOrHint id={id} context={context} onSent={recordChange} />}
          {discussion && context.canModerate && <CloseOrReopenButton id={id} isOpen={isOpen} onChange={first.reload} />}
        </div>
      ) : (
        <LoadingPlaceholder />
      )}
    </Section>
  );
}

interface CommentFormOrHintProps {
  id: string;
  context: ProposalContext;
  onSent(comment: Schemas["Comment"]): void;
}

function CommentFormOrHint({ id, context, onSent }: CommentFormOrHintProps) {
  if (context.id === null) {
    return (
      <p>
        <ButtonLink label={text("guest")} href="#sign-in" />
      </p>
    );
  }
  if (context.member === null) {
    return context.follow ? (
      <p class="row">
        <ActionButton onPress={context.follow}>{text("members.token")}</ActionButton>
      </p>
    ) : (
      <p class="quiet">{text("members")}</p>
    );
  }
  return <CommentForm id={id} onSent={onSent} />;
}

function ClosedNotice({ discussion: { open, reason, closedBy } }: { discussion: Schemas["Discussion"] }) {
  return open ? null : (
    <div class="quiet">
      <p>{text.with("closed", { name: <PersonName id={closedBy ?? ""} /> })}</p>
      {reason && <blockquote dir="auto">{reason}</blockquote>}
    </div>
  );
}

function CloseOrReopenButton({ id, isOpen, onChange }: { id: string; isOpen: boolean; onChange(): void }) {
  const step = isOpen ? "close" : "open";
  const send = async ({ reason = "" }) => {
    const request = { path: { id }, body: { reason } };
    await (isOpen
      ? api.post("/api/v1/proposals/{id}/discussion/close", request)
      : api.post("/api/v1/proposals/{id}/discussion/open", request));
    onChange();
  };
  return (
    <div>
      <FormButton label={text(step)} title={text(`${step}.title`)} onSubmit={send}>
        <p>{text(`${step}.hint`)}</p>
        <ReasonField />
      </FormButton>
    </div>
  );
}
