import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { useLazyDialog } from "../../../components/overlay/use-lazy-dialog";
import { messages } from "../../../i18n/messages";
import type { Floor } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { currentVoteTerms, type MeetingMember, noBallotReason } from "./meeting-member";
import { proxySentences, Sentences } from "./representation";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props {
  live: LiveMeeting;
  floor: Floor;
  member: MeetingMember;
}

/** The proxies that a member holds and has given, and the buttons to give one or take it back. */
export function Proxies({ live: { meeting, scale }, floor, member }: Props) {
  const [ProxyDialog, open, close] = useLazyDialog(() => import("./proxy-dialog").then((file) => file.ProxyDialog));
  const { form, proxyLimit } = meeting.details;
  const isPostal = form === "POSTAL";
  const terms = currentVoteTerms(meeting, floor);
  const isOpen = floor.votes.some(({ phase }) => phase === "ACTIVE");
  // Proxies cannot be changed once a vote has opened: it uses those from its start.
  const isFrozen = isPostal ? floor.votes.some(({ phase }) => phase !== "PENDING") : isOpen;
  const mayGive = !isFrozen && proxyLimit !== 0 && member.weight !== "0" && member.holds.length === 0 && !member.proxy;
  const takeBack = () =>
    api.delete("/api/v1/meetings/{id}/floor/me/proxy", { path: { id: meeting.id } }).then(member.apply);
  return (
    <div class="stack tight">
      <Sentences
        of={proxySentences(member, scale, terms, isOpen && (isPostal || noBallotReason(member, terms) === null))}
      />
      {member.proxy && !isFrozen && (
        <ActionButton kind="small" onPress={takeBack}>
          {text("proxy.end")}
        </ActionButton>
      )}
      {mayGive && <Button kind="small" label={text("proxy.give")} onClick={open} />}
      {ProxyDialog && <ProxyDialog meeting={meeting} member={member} onClose={close} />}
    </div>
  );
}
