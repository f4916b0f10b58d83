import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import { ActionButton } from "../../../components/form/action-button";
import { SearchField } from "../../../components/list/search-field";
import { usePreviousWhileLoading } from "../../../components/loading/await";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { confirm, Dialog } from "../../../components/overlay/dialog";
import { messages } from "../../../i18n/messages";
import type { Meeting } from "../core/types";
import type { MeetingMember } from "./meeting-member";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props {
  meeting: Meeting;
  member: MeetingMember;
  onClose(): void;
}

/** Finds a member by name, and gives them the proxy for this meeting. */
export function ProxyDialog({ meeting, member, onClose }: Props) {
  const [q, setQ] = useState("");
  const found = usePreviousWhileLoading(
    useGet(q ? "/api/v1/spaces/{idOrSlug}/members" : null, {
      path: { idOrSlug: meeting.spaceId },
      query: { q, limit: 10 },
    }),
  );
  const others = found.data?.items.filter(({ userId }) => userId !== member.id);
  const give = async (holderId: string, name: string) => {
    const body = (
      <>
        <p>{text("proxy.ask.hint", { name })}</p>
        {member.present && <p>{text("proxy.leaves")}</p>}
      </>
    );
    if (await confirm({ title: text("proxy.ask", { name }), body, action: text("proxy.give") })) {
      const path = { id: meeting.id };
      member.apply(await api.put("/api/v1/meetings/{id}/floor/me/proxy", { path, body: { holderId } }));
      onClose();
    }
  };
  return (
    <Dialog title={text("proxy.give")} onClose={onClose}>
      <div class="stack">
        <SearchField label={text("proxy.who")} value={q} onSearch={setQ} />
        {found.problem && <ErrorNotice problem={found.problem} reload={found.reload} />}
        {others?.length === 0 && <p role="status">{text("proxy.none")}</p>}
        {others?.map(({ userId, displayName, handle }) => (
          <ActionButton key={userId} onPress={() => give(userId, displayName)}>
            <bdi>{displayName}</bdi>
            {others.some((one) => one.displayName === displayName && one.userId !== userId) && <bdi>@{handle}</bdi>}
          </ActionButton>
        ))}
      </div>
    </Dialog>
  );
}
