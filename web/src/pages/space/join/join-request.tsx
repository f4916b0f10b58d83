// A request to join a space: the dialog that sends it, and the notice while it is pending.
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { readDraft, removeDraft, writeDraft } from "../../../components/form/drafts";
import { TextArea } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { Dialog } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/space.en.json")>("space");

type Space = Schemas["Space"];

/** When the user asked to join; null if they did not. The API does not say, so the browser stores it. */
export function readJoinRequestTime(spaceId: string): string | null {
  return readDraft<string>(`asked/${spaceId}`);
}

export function JoinRequestDialog({ space, onClose }: { space: Space; onClose(): void }) {
  const send = async ({ message = "" }) => {
    const path = { idOrSlug: space.id };
    const { data } = await api.post("/api/v1/spaces/{idOrSlug}/join-requests", { path, body: { message } });
    writeDraft(`asked/${space.id}`, data.askedAt);
    toast(text("asked.toast"));
    onClose();
  };
  return (
    <Dialog title={text("ask.title", { space: space.name })} onClose={onClose}>
      <Form action={text("ask.send")} onSubmit={send} draft={`join/${space.id}`}>
        <TextArea name="message" label={text("ask.message")} maxLength={1000} autofocus />
      </Form>
    </Dialog>
  );
}

interface Props {
  space: Space;
  at: string;
  onWithdraw(): void;
  onAgain(): void;
}

/** Shows the pending request. It offers to ask again, which is harmless and helps after a refusal. */
export function PendingJoinRequest({ space, at, onWithdraw, onAgain }: Props) {
  const withdraw = async () => {
    await api.delete("/api/v1/spaces/{idOrSlug}/join-requests/me", { path: { idOrSlug: space.id } });
    removeDraft(`asked/${space.id}`);
    toast(text("asked.withdrawn"));
    onWithdraw();
  };
  return (
    <div class="asked">
      <p class="quiet">{text("asked", { date: formatDate(new Date(at)) })}</p>
      <div class="row">
        <Button kind="small" label={text("asked.again")} onClick={onAgain} />
        <ActionButton kind="small" onPress={withdraw}>
          {text("asked.withdraw")}
        </ActionButton>
      </div>
    </div>
  );
}
