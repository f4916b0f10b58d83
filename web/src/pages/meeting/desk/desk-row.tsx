import { account } from "../../../api/account/session";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { formatWeight, unitWeight } from "../../../i18n/weights";
import { MemberName } from "../register/with-register";
import type { Desk } from "./attendance-status";
import { CheckInButtons, type CheckInProps } from "./check-in-buttons";
import { isRehearsal } from "./desk-times";
import { UndoButton } from "./undo-button";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const deskText = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");

interface Props extends CheckInProps {
  desk: Desk;
  canWrite: boolean;
  onChange(desk: Desk): void;
}

/** One member or invitee in the check-in list, with their attendance, proxies and buttons. */
export function DeskRow(props: Props) {
  const { live, register, person, desk, canWrite, onChange, status } = props;
  const { presence, given, holds, awaitsConfirmation } = status;
  const isInviteeInRehearsal = person.invited && isRehearsal(live.meeting);
  const lastEntry = desk.recent.find(({ memberId }) => memberId === person.id);
  const facts = [
    person.number && deskText("number", { number: person.number }),
    BigInt(person.weight) !== unitWeight(live.space ?? {}) &&
      text("weight", { weight: formatWeight(person.weight, live.space ?? {}) }),
  ].filter(Boolean);
  return (
    <li>
      <div>
        <strong>
          <bdi>{person.name}</bdi>
        </strong>{" "}
        {presence !== "absent" && <Badge tone={presence === "present" ? "good" : "info"}>{text(presence)}</Badge>}{" "}
        {awaitsConfirmation && <Badge tone="accent">{deskText("waits")}</Badge>}
        {person.invited && <Badge>{text("invited")}</Badge>}
        <div class="quiet small">
          {facts.length > 0 && <p>{facts.join(" · ")}</p>}
          {given && (
            <p>
              {text.with(given.confirmed ? "proxy.given" : "proxy.waits", {
                name: <MemberName id={given.holderId} register={register} />,
              })}
            </p>
          )}
          {given && !register.byId.has(given.holderId) && <p>{deskText("holder-gone")}</p>}
          {holds.length > 0 && <p>{text("proxy.holds", { names: formatList(holds.map(register.nameOf)) })}</p>}
          {isLate(props) && <p>{deskText("next-item")}</p>}
          {canWrite && isInviteeInRehearsal && <p>{deskText("rehearsal.invited")}</p>}
        </div>
        {canWrite && lastEntry && (lastEntry.onlyBy === null || lastEntry.onlyBy === account.value?.id) && (
          <UndoButton key={lastEntry.number} {...{ live, register, desk, onChange }} entry={lastEntry} />
        )}
      </div>
      {canWrite && !isInviteeInRehearsal && <CheckInButtons {...props} />}
    </li>
  );
}

/** Whether the member arrived or gave a proxy after the current vote opened, and so does not count in it. */
function isLate({ live: { floor }, desk: { latecomers }, person: { id, weight } }: Props): boolean {
  const phase = floor?.votes.find(({ proposalId }) => proposalId === latecomers?.proposalId)?.phase;
  return (phase === "ACTIVE" || phase === "PAPER") && weight !== "0" && !!latecomers?.memberIds.includes(id);
}
