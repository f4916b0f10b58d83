// The forms that write and edit a comment.
import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { Button } from "../../../components/form/button";
import { removeDraft } from "../../../components/form/drafts";
import { TextArea } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { WithAttachments } from "../../../files/with-attachments";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/discussion.en.json")>("discussion");

type Comment = Schemas["Comment"];

interface Props {
  id: string;
  parent?: Comment;
  onSent(comment: Comment): void;
  onCancel?(): void;
}

/** The form for a comment or a reply. The draft stays on this device until it is sent. */
export function CommentForm({ id, parent, onSent, onCancel }: Props) {
  // A new key empties the form after each comment.
  const [formKey, setFormKey] = useState(0);
  const idempotencyKey = useIdempotencyKey();
  const draft = `comment/${id}/${parent?.id ?? ""}`;
  const send = async ({ body = "" }) => {
    const comment = { body, parentId: parent?.id ?? null };
    const request = { path: { id }, body: comment, key: idempotencyKey([formKey, comment]) };
    const { data } = await api.post("/api/v1/proposals/{id}/comments", request).catch(rethrowWithMuteEnd);
    removeDraft(draft);
    setFormKey(formKey + 1);
    onSent(data);
  };
  return (
    <Form
      key={formKey}
      action={text(parent ? "reply.send" : "send")}
      onSubmit={send}
      draft={draft}
      secondaryAction={cancelButton(onCancel)}
    >
      <WithAttachments>
        <TextArea
          name="body"
          label={text(parent ? "reply.label" : "label")}
          required
          maxLength={5000}
          rows={3}
          autofocus={parent !== undefined}
        />
      </WithAttachments>
    </Form>
  );
}

/** The form that edits a comment. Earlier revisions stay readable. */
export function EditCommentForm({
  comment,
  onSent,
  onCancel,
}: { comment: Comment } & Required<Omit<Props, "id" | "parent">>) {
  const path = { id: comment.proposalId, commentId: comment.id };
  const send = async ({ body = "" }) => {
    const request = { path, body: { body }, ifMatch: `"${comment.revision}"` };
    const { data } = await api.put("/api/v1/proposals/{id}/comments/{commentId}", request).catch(rethrowWithMuteEnd);
    onSent(data);
  };
  return (
    <Form
      action={text("edit.send")}
      onSubmit={send}
      draft={`comment/${comment.id}/edit`}
      secondaryAction={cancelButton(onCancel)}
    >
      <WithAttachments>
        <TextArea
          name="body"
          label={text("edit.label")}
          defaultValue={comment.body ?? ""}
          required
          maxLength={5000}
          autofocus
        />
      </WithAttachments>
    </Form>
  );
}

function cancelButton(onCancel: (() => void) | undefined) {
  return onCancel && <Button label={text("cancel")} onClick={onCancel} />;
}

/** Rethrows an error. If the user is muted, adds when the mute ends. */
function rethrowWithMuteEnd(problem: unknown): never {
  const until = problem instanceof Problem && problem.code === "muted" ? problem.extensions["mutedUntil"] : undefined;
  if (typeof until !== "string") {
    throw problem;
  }
  const message = text("muted", { time: formatTime(new Date(until)) });
  throw new Problem("muted", 403, message, [{ field: "body", rule: "muted", message }]);
}
