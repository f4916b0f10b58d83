import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { PersonRow, WideRow } from "../../../components/list/people-table";
import { UndoNotice } from "../../../components/list/undo-notice";
import { toast } from "../../../components/overlay/toast";
import { Person } from "../../../components/picture/avatar";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import { assignableRoles } from "../../../rules/roles";
import { INVITATION_DEFAULTS, type ManagedSpace } from "../managed-space";
import { EditAddresslessButton } from "./addressless-buttons";
import { EditMemberButton } from "./edit-member-button";
import MemberDetailsButton from "./member-details";
import { RemoveMemberButton } from "./remove-member-button";

const text = messages<typeof import("../../../i18n/manage-members.en.json")>("manage-members");

interface Props {
  member: Schemas["Member"];
  managed: ManagedSpace;
}

/** A member in the admins' list, with buttons to edit or remove them. After a removal it offers undo. */
export function MemberRow({ member: loaded, managed }: Props) {
  const [member, setMember] = useState(loaded);
  const [removal, setRemoval] = useState<"removed" | "banned" | "free" | "invited" | null>(null);
  const { userId, displayName: name, avatar, handle, role, weight } = member;
  const path = { idOrSlug: managed.space.slug };
  if (removal !== null) {
    const lift = async () => {
      await api.delete("/api/v1/spaces/{idOrSlug}/bans/{userId}", { path: { ...path, userId } });
      setRemoval("free");
    };
    const invite = async () => {
      await api.post("/api/v1/spaces/{idOrSlug}/invitations", {
        path,
        body: { ...INVITATION_DEFAULTS, userId, role, weight },
      });
      setRemoval("invited");
    };
    const undo =
      removal === "banned" ? { undo: text("lift"), onUndo: lift } : { undo: text("invite-again"), onUndo: invite };
    return (
      <WideRow span={4}>
        <UndoNotice key={removal} {...(member.addressless || removal === "invited" ? {} : undo)}>
          {text(`done.${removal}`, { name })}
        </UndoNotice>
      </WideRow>
    );
  }
  const assignable = assignableRoles(managed.role);
  const onChanged = (next: Schemas["Member"]) => {
    setMember(next);
    toast(text("done.changed", { name: next.displayName }));
  };
  const isMe = account.value?.id === userId;
  const canChange = assignable.includes(role) && (!isMe || managed.role === "OWNER");
  return (
    <PersonRow
      person={
        <>
          <Person id={userId} name={name} picture={avatar} />{" "}
          <bdi class="quiet small">{member.addressless ? text("addressless") : `@${handle}`}</bdi>
        </>
      }
      cells={[role !== "MEMBER" && roleText(role), !managed.space.token && formatWeight(weight, managed.space)]}
      actions={
        canChange ? (
          <>
            {member.addressless ? (
              <EditAddresslessButton member={member} space={managed.space} onChanged={onChanged} />
            ) : (
              <EditMemberButton
                member={member}
                slug={managed.space.slug}
                scale={managed.space.token ? null : managed.space}
                assignable={assignable}
                onChanged={onChanged}
              />
            )}
            {!isMe && <RemoveMemberButton member={member} slug={managed.space.slug} onRemoved={setRemoval} />}
          </>
        ) : (
          <MemberDetailsButton path={{ ...path, personId: userId }} name={name} onSaved={() => onChanged(member)} />
        )
      }
    />
  );
}
