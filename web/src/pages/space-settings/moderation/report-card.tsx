import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { usePerson } from "../../../api/lookups";
import type { Schemas } from "../../../api/types";
import { TextArea } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { ListItem } from "../../../components/list/list-item";
import { UndoNotice } from "../../../components/list/undo-notice";
import { Person } from "../../../components/picture/avatar";
import Markdown from "../../../components/text/markdown";
import { RelativeTime } from "../../../components/text/time";
import { PersonName } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { MuteButton } from "./mute-button";

const text = messages<typeof import("../../../i18n/manage-comments.en.json")>("manage-comments");

interface Props {
  report: Schemas["CommentReport"];
  spaceId: string;
}

/** A reported comment in a list, with buttons to hide it, dismiss the report, or mute its author. */
export function ReportCard({ report, spaceId }: Props) {
  const { proposalId, commentId, authorId, body, reporterId, reason, reportedAt } = report;
  const [settled, setSettled] = useState<"hidden" | "shown" | "dismissed" | null>(null);
  const person = usePerson(authorId);
  const author = person?.displayName ?? null;
  const path = { id: proposalId, commentId };
  const hide = async ({ reason: why = "" }: FormValues) => {
    await api.post("/api/v1/proposals/{id}/comments/{commentId}/hide", { path, body: { reason: why } });
    setSettled("hidden");
  };
  const dismiss = async ({ reason: why = "" }: FormValues) => {
    await api.post("/api/v1/proposals/{id}/comments/{commentId}/dismiss-reports", { path, body: { reason: why } });
    setSettled("dismissed");
  };
  const show = async () => {
    const why = { reason: text("show.reason") };
    await api.post("/api/v1/proposals/{id}/comments/{commentId}/show", { path, body: why });
    setSettled("shown");
  };
  if (settled !== null) {
    return (
      <UndoNotice key={settled} {...(settled === "hidden" && { undo: text("show"), onUndo: show })}>
        {text(`done.${settled}`)}
      </UndoNotice>
    );
  }
  const reasonButton = (action: "hide" | "leave", onSubmit: (values: FormValues) => Promise<void>) => (
    <FormButton
      label={text(action)}
      title={text(`${action}.title`)}
      draft={`${action}/${commentId}`}
      isDangerous={action === "hide"}
      onSubmit={onSubmit}
    >
      <p>{text(`${action}.what`)}</p>
      <TextArea name="reason" label={text("reason")} hint={text("reason.hint")} required maxLength={5000} />
    </FormButton>
  );
  return (
    <ListItem
      actions={
        <>
          {reasonButton("hide", hide)}
          {reasonButton("leave", dismiss)}
          <MuteButton spaceId={spaceId} userId={authorId} name={author ?? "…"} />
        </>
      }
    >
      <h3>
        <Person id={authorId} name={author} picture={person?.avatar} />
      </h3>
      {body === null ? <p class="quiet">{text("taken-down")}</p> : <Markdown>{body}</Markdown>}
      <p class="report">
        <strong>{text.with("reported-by", { name: <PersonName id={reporterId} /> })}</strong>{" "}
        <span dir="auto">{reason}</span>
      </p>
      <div class="facts">
        <RelativeTime at={reportedAt} />
        <a href={`/p/${proposalId}`}>{text("to-vote")}</a>
      </div>
    </ListItem>
  );
}
