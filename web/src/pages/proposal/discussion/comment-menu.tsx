import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { FormDialog } from "../../../components/form/form-dialog";
import { confirm } from "../../../components/overlay/dialog";
import { Menu } from "../../../components/overlay/menu";
import { toast } from "../../../components/overlay/toast";
import { Icon } from "../../../components/picture/icon";
import { type DisplayError, describeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import type { ProposalContext } from "../proposal-context";
import { ReasonField } from "../reason-field";

const text = messages<typeof import("../../../i18n/discussion.en.json")>("discussion");

interface Props {
  comment: Schemas["Comment"];
  author: string | null;
  context: ProposalContext;
  canWrite: boolean;
  onEdit(): void;
  onChange(comment: Schemas["Comment"]): void;
}

type ActionWithReason = "report" | "hide" | "show";

/** The menu of a comment: edit, remove, report, hide and show. */
export function CommentMenu({ comment, author, context, canWrite, onEdit, onChange }: Props) {
  const [dialog, setDialog] = useState<ActionWithReason | null>(null);
  const { id: commentId, proposalId: id, body, deletedAt, hiddenAt } = comment;
  const isMine = context.id === comment.authorId;
  const path = { id, commentId };

  const remove = async () => {
    const yes = await confirm({
      title: text("remove.title"),
      body: <p>{text(isMine ? "remove.mine" : "remove.other")}</p>,
      action: text("remove"),
      isDangerous: true,
    });
    if (yes) {
      await api.delete("/api/v1/proposals/{id}/comments/{commentId}", { path });
      onChange({ ...comment, body: null, deletedAt: new Date().toISOString() });
    }
  };
  const send = async ({ reason = "" }) => {
    const request = { path, body: { reason } };
    if (dialog === "report") {
      await api.post("/api/v1/proposals/{id}/comments/{commentId}/report", request);
      toast(text("reported"));
    } else if (dialog === "hide") {
      await api.post("/api/v1/proposals/{id}/comments/{commentId}/hide", request);
      onChange({ ...comment, body: null, hiddenAt: new Date().toISOString(), hideReason: reason });
    } else {
      await api.post("/api/v1/proposals/{id}/comments/{commentId}/show", request);
      onChange({ ...comment, body: await loadCommentBody(path), hiddenAt: null, hideReason: null });
    }
  };

  const choices: [Parameters<typeof text>[0], () => void, boolean][] = [
    ["edit", onEdit, isMine && canWrite && body !== null],
    ["report", () => setDialog("report"), !isMine && context.member != null && body !== null],
    ["hide", () => setDialog("hide"), context.canModerate && !isMine && body !== null],
    ["show", () => setDialog("show"), context.canModerate && hiddenAt !== null && deletedAt === null],
    [
      "remove",
      () => void remove().catch((problem: DisplayError) => toast(describeError(problem), "danger")),
      (isMine || context.canModerate) && deletedAt === null,
    ],
  ];
  const possible = choices.filter(([, , isPossible]) => isPossible);
  return (
    <>
      {possible.length > 0 && (
        <Menu label={text("more", { name: author ?? "…" })} button={<Icon name="more" />}>
          {possible.map(([name, action]) => (
            <li key={name}>
              <button type="button" onClick={action}>
                {text(name)}
              </button>
            </li>
          ))}
        </Menu>
      )}
      {dialog && (
        <FormDialog
          title={text(`${dialog}.title`)}
          action={text(dialog)}
          draft={`${dialog}/${commentId}`}
          onSubmit={send}
          onClose={() => setDialog(null)}
        >
          <p>{text(`${dialog}.hint`)}</p>
          <ReasonField {...(dialog === "report" && { label: text("report.label") })} />
        </FormDialog>
      )}
    </>
  );
}

async function loadCommentBody(path: { id: string; commentId: string }): Promise<string | null> {
  const { data } = await api.get("/api/v1/proposals/{id}/comments/{commentId}/revisions", { path });
  return data.revisions.at(-1)?.body ?? null;
}
