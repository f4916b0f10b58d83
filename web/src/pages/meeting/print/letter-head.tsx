// The top of a letter, with the address where a window envelope shows it: DIN 5008, form B.
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { LiveMeeting } from "../core/use-meeting";
import type { Person } from "./recipients";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");

/** The person's name without the "(@handle)" that distinguishes people of the same name. */
export const plainName = ({ name, handle }: Person): string => name.replace(` (@${handle})`, "");

export function LetterHead({ live, zone, person }: { live: LiveMeeting; zone: string; person: Person }) {
  const { convener } = live.meeting.details;
  return (
    <div class="letter-head">
      <p class="letter-from" dir="auto">
        {live.space?.name}
      </p>
      <div class="letter-window">
        <p class="letter-sender" dir="auto">
          {[live.space?.name, convener].filter(Boolean).join(" · ")}
        </p>
        <p class="letter-to" dir="auto">
          {[plainName(person), person.postalAddress].filter(Boolean).join("\n")}
        </p>
      </div>
      <div class="letter-facts">
        {person.number && <p>{text.with("number.of", { number: <bdi>{person.number}</bdi> })}</p>}
        <p>{formatDate(new Date(), zone)}</p>
      </div>
    </div>
  );
}
