// One comment, with its author, its reply button and its menu.

import { useEffect, useRef, useState } from "preact/hooks";
import { usePerson } from "../../../api/lookups";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { Person } from "../../../components/picture/avatar";
import { Badge } from "../../../components/text/badge";
import Markdown from "../../../components/text/markdown";
import { RelativeTime } from "../../../components/text/time";
import { PersonName } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import type { ProposalContext } from "../proposal-context";
import { EditCommentForm } from "./comment-form";
import { CommentHistory } from "./comment-history";
import { CommentMenu } from "./comment-menu";

const text = messages<typeof import("../../../i18n/discussion.en.json")>("discussion");

interface Props {
  comment: Schemas["Comment"];
  /** The id of the person it replies to, if that is not the thread's author. */
  to?: string | undefined;
  context: ProposalContext;
  canWrite: boolean;
  onReply(to: Schemas["Comment"]): void;
  onChange(comment: Schemas["Comment"]): void;
}

export function CommentView({ comment, to, context, canWrite, onReply, onChange }: Props) {
  const { id, authorId, body, createdAt, editedAt } = comment;
  const person = usePerson(authorId);
  const author = person?.displayName ?? null;
  const [mode, setMode] = useState<"read" | "edit" | "earlier">("read");
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (location.hash === `#comment-${id}`) {
      root.current?.scrollIntoView();
      root.current?.focus();
    }
  }, [id]);
  const done = (changed: Schemas["Comment"]) => {
    setMode("read");
    onChange(changed);
  };
  return (
    <div class="comment" id={`comment-${id}`} ref={root} tabIndex={-1}>
      <div class="comment-head">
        {context.admins?.includes(authorId) && <Badge tone="info">{text("admin")}</Badge>}
        <Person id={authorId} name={author} picture={person?.avatar} />
        <span class="quiet small">
          <RelativeTime at={createdAt} />
          {editedAt && body !== null && (
            <>
              {" · "}
              <button type="button" class="link" onClick={() => setMode(mode === "earlier" ? "read" : "earlier")}>
                {text("edited")}
              </button>
            </>
          )}
        </span>
      </div>
      {to && <p class="quiet small">{text.with("to", { name: <PersonName id={to} /> })}</p>}
      {mode === "edit" ? (
        <EditCommentForm comment={comment} onSent={done} onCancel={() => setMode("read")} />
      ) : (
        <Body comment={comment} context={context} />
      )}
      {mode === "earlier" && <CommentHistory comment={comment} />}
      {mode !== "edit" && (
        <div class="comment-foot">
          {canWrite && body !== null && <Button kind="small" label={text("reply")} onClick={() => onReply(comment)} />}
          <CommentMenu
            comment={comment}
            author={author}
            context={context}
            canWrite={canWrite}
            onEdit={() => setMode("edit")}
            onChange={onChange}
          />
        </div>
      )}
    </div>
  );
}

/** The text, or why it is not there. Its author and moderators can still read what was hidden. */
function Body({ comment, context }: { comment: Schemas["Comment"]; context: ProposalContext }) {
  const [isShown, show] = useState(false);
  const { body, deletedAt, hideReason, authorId } = comment;
  if (body !== null) {
    return <Markdown>{body}</Markdown>;
  }
  if (deletedAt !== null) {
    return <p class="quiet">{text("removed")}</p>;
  }
  const canRead = context.id === authorId || context.canModerate;
  return (
    <>
      <p class="quiet">{hideReason ? text("hidden", { reason: hideReason }) : text("hidden.plain")}</p>
      {canRead && !isShown && (
        <p>
          <button type="button" class="link" onClick={() => show(true)}>
            {text("hidden.read")}
          </button>
        </p>
      )}
      {isShown && <CommentHistory comment={comment} />}
    </>
  );
}
