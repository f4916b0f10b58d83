import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Marks every page of a rehearsal, and leads back to the meeting of which it is a copy. */
export default function RehearsalBanner({ realId }: { realId: string | undefined }) {
  return (
    <p class="rehearsal row">
      <span>
        <strong>{text("rehearsal")}</strong> {text("rehearsal.hint")}
      </span>
      {realId && <a href={`/m/${realId}`}>{text("rehearsal.leave")}</a>}
    </p>
  );
}
