import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { invitationLink } from "../../../api/invitation-link";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { EmailField } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { PersonRow, WideRow } from "../../../components/list/people-table";
import { UndoNotice } from "../../../components/list/undo-notice";
import { confirm } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { Badge } from "../../../components/text/badge";
import { CopyButton } from "../../../components/text/copy-button";
import { RelativeTime } from "../../../components/text/time";
import { PersonName } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { formatWeight, type WeightScale } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import { INVITATION_DEFAULTS } from "../managed-space";

const text = messages<typeof import("../../../i18n/manage-invitations.en.json")>("manage-invitations");

interface Props {
  invitation: Schemas["Invitation"];
  slug: string;
  scale: WeightScale;
}

/** An invitation or open link in a list, with buttons to copy, correct, resend or revoke it. */
export function InvitationRow({ invitation: loaded, slug, scale }: Props) {
  const [invitation, setInvitation] = useState(loaded);
  const [isRevoked, setRevoked] = useState(false);
  const { id, kind, role, weight, state, token, message, endReason } = invitation;
  const name = nameOf(invitation);
  const path = { idOrSlug: slug, invitationId: id };
  const resend = async () => {
    const sent = await api.post("/api/v1/spaces/{idOrSlug}/invitations/{invitationId}/resend", { path });
    setInvitation(sent.data);
    toast(text("resent", { name }));
  };
  const correct = async (values: FormValues) => {
    const body = { email: values["email"] ?? "" };
    const { data } = await api.post("/api/v1/spaces/{idOrSlug}/invitations/{invitationId}/correct", { path, body });
    setInvitation(data);
    if (data.id !== id) {
      toast(text("resent", { name: nameOf(data) }));
    }
  };
  const revoke = async () => {
    const ask = { title: text("revoke.link"), body: <p>{text("revoke.link.what")}</p>, action: text("revoke") };
    if (kind !== "LINK" || (await confirm({ ...ask, isDangerous: true }))) {
      await api.delete("/api/v1/spaces/{idOrSlug}/invitations/{invitationId}", { path });
      setRevoked(true);
    }
  };
  const inviteAgain = async () => {
    const { userId, email, name: given, locale } = invitation;
    const invitee = userId
      ? { userId }
      : { ...(email && { email }), ...(given && { name: given }), ...(locale && { locale }) };
    const body = { ...INVITATION_DEFAULTS, ...invitee, role, message, ...(weight && { weight }) };
    const made = await api.post("/api/v1/spaces/{idOrSlug}/invitations", { path: { idOrSlug: slug }, body });
    setInvitation(made.data);
    setRevoked(false);
  };
  if (isRevoked) {
    return (
      <WideRow span={2}>
        <UndoNotice {...(kind !== "LINK" && { undo: text("again"), onUndo: inviteAgain })}>
          {text("revoked", { name })}
        </UndoNotice>
      </WideRow>
    );
  }
  const isOpen = state === "PENDING" || state === "EXPIRED";
  return (
    <PersonRow
      person={<InvitationFacts of={invitation} scale={scale} />}
      actions={
        isOpen ? (
          <>
            {kind === "LINK" && token && state === "PENDING" && (
              <CopyButton value={invitationLink(token)} label={text("copy")} />
            )}
            {invitation.email && (
              <FormButton
                label={text("correct")}
                ariaLabel={`${text("correct")}: ${name}`}
                title={text("correct.title")}
                action={text("correct.send")}
                onSubmit={correct}
              >
                <EmailField
                  name="email"
                  label={text("correct.email")}
                  hint={text("correct.what")}
                  defaultValue={invitation.email}
                  required
                />
              </FormButton>
            )}
            {kind !== "LINK" && (
              <ActionButton kind="small" ariaLabel={text("resend.to", { name })} onPress={resend}>
                {text("resend")}
              </ActionButton>
            )}
            {state === "PENDING" && (
              <ActionButton kind="small" ariaLabel={text("revoke.of", { name })} onPress={revoke}>
                {text("revoke")}
              </ActionButton>
            )}
          </>
        ) : (
          endReason === "SENDER_LOST_ROLE" &&
          Boolean(invitation.userId || invitation.email) && (
            <ActionButton kind="small" ariaLabel={`${text("again")}: ${name}`} onPress={inviteAgain}>
              {text("again")}
            </ActionButton>
          )
        )
      }
    />
  );
}

function InvitationFacts({ of, scale }: { of: Schemas["Invitation"]; scale: WeightScale }) {
  const { kind, role, weight, state, mailProblem, endReason } = of;
  return (
    <>
      <details class="invitation">
        <summary>
          <span class="list-cell">
            {of.name && of.name !== nameOf(of) && <strong dir="auto">{of.name}</strong>}
            <bdi>{nameOf(of)}</bdi>
            {role !== "MEMBER" && <Badge tone="info">{roleText(role)}</Badge>}
            {weight && <span class="quiet small">{text("weight.of", { weight: formatWeight(weight, scale) })}</span>}
            {kind === "LINK" && of.uses > 0 && <span class="quiet small">{text("uses", { count: of.uses })}</span>}
          </span>
        </summary>
        <div class="facts">
          <span>{text.with("by", { name: <PersonName id={of.invitedBy} /> })}</span>
          {mailProblem !== "UNSUBSCRIBED" && (
            <span>{text.with("sent-at", { when: <RelativeTime at={of.sentAt} /> })}</span>
          )}
          {state === "PENDING" && <span>{text.with("until", { when: <RelativeTime at={of.expiresAt} /> })}</span>}
        </div>
      </details>
      {mailProblem && <p class="error small">{text(`mail.${mailProblem}`)}</p>}
      {endReason && <p class="quiet small">{text(`reason.${endReason}`)}</p>}
    </>
  );
}

function nameOf({ displayName, handle, email }: Schemas["Invitation"]): string {
  return displayName ?? handle ?? email ?? text("open-link");
}
