// The confirmation dialogs of the check-in desk.
import { confirm } from "../../../components/overlay/dialog";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { tabStorage } from "../../../storage";
import { serverNow } from "../core/clock";
import type { LiveMeeting } from "../core/use-meeting";
import type { RegisterEntry } from "../register/use-register";
import { isLongBeforeStart } from "./desk-times";

const text = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");

/** Asks before an entry that admits invitees to the space, which undo cannot reverse. False if canceled. */
export async function confirmAdmission(people: RegisterEntry[]): Promise<boolean> {
  const names = people.filter(({ invited }) => invited).map(({ name }) => name);
  return names.length === 0 || confirm({ title: formatList(names), body: text("admit.hint"), action: text("admit") });
}

/** Asks for confirmation at the first check-in long before the start, and again after a postponement. */
export async function confirmEarlyCheckIn({ meeting, offices }: LiveMeeting, zone: string): Promise<boolean> {
  const { id, details } = meeting;
  const key = `early-desk/${id}`;
  if (!isLongBeforeStart(meeting, serverNow()) || tabStorage.getItem(key) === details.startsAt) {
    return true;
  }
  const isConfirmed = await confirm({
    title: text("early"),
    action: text("early.action"),
    body: (
      <>
        <p>{text("early.hint", { time: formatTime(new Date(details.startsAt), zone) })}</p>
        <p>
          {offices.isChair || offices.isAdmin ? (
            <a href={`/m/${id}/edit`} onClick={({ currentTarget }) => currentTarget.closest("dialog")?.close()}>
              {text("early.rehearse")}
            </a>
          ) : (
            text("early.rehearse.ask")
          )}
        </p>
      </>
    ),
  });
  if (isConfirmed) {
    tabStorage.setItem(key, details.startsAt);
  }
  return isConfirmed;
}
