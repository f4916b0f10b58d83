import { api } from "../../../../api/client";
import { TextArea } from "../../../../components/form/field";
import { FormButton } from "../../../../components/form/form-button";
import { messages } from "../../../../i18n/messages";
import type { Floor } from "../types";

const text = messages<typeof import("../../../../i18n/meeting-officers.en.json")>("meeting-officers");

interface Props {
  meetingId: string;
  proposalId: string;
  kind?: string;
  onCanceled(floor: Floor): void;
}

/** Asks the chair or an admin for a reason, and cancels a vote that has no result yet. */
export function CancelVoteButton({ meetingId, proposalId, kind = "small", onCanceled }: Props) {
  const cancel = async ({ reason = "" }) => {
    const request = { path: { id: meetingId, proposalId }, body: { reason } };
    onCanceled((await api.post("/api/v1/meetings/{id}/floor/votes/{proposalId}/cancel", request)).data);
  };
  const label = text("cancel");
  return (
    <FormButton label={label} title={label} kind={kind} draft={`cancel/${proposalId}`} isDangerous onSubmit={cancel}>
      <p>{text("cancel.hint")}</p>
      <TextArea name="reason" label={text("cancel.reason")} required autofocus />
    </FormButton>
  );
}
