import { account } from "../../../api/account/session";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Badge } from "../../../components/text/badge";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { ShowMoreList } from "../register/show-more-list";
import { useReloadOnChange } from "../register/use-reload-on-change";
import { useSpaceZone } from "../register/use-space-zone";
import { MemberName, type OfficerProps } from "../register/with-register";
import type { Desk } from "./attendance-status";
import { UndoButton } from "./undo-button";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const deskText = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

type Line = Schemas["FloorJournalLine"];

interface Props extends OfficerProps {
  desk: Desk;
  canWrite: boolean;
  /** The members whom the search has found; null without a search. */
  only: ReadonlySet<string> | null;
  onChange(desk: Desk): void;
}

/** Whether the user may undo an entry. A member's unconfirmed entry about themselves can be undone only by them. */
const mayUndo = ({ undone, by, memberId, confirmedBy }: Line) =>
  !undone && (by !== memberId || confirmedBy !== null || by === account.value?.id);

/** Shows the attendance log (journal), newest first. An undo is shown on the entry that it reverses. */
export function AttendanceJournal({ live, register, desk, canWrite, only, onChange }: Props) {
  const { zone } = useSpaceZone(live);
  const journal = useGet("/api/v1/meetings/{id}/floor/journal", { path: { id: live.meeting.id } });
  useReloadOnChange(desk.journal, journal.reload);
  const nameOf = (id: string | null) => id && <MemberName id={id} register={register} />;
  const showUndone = (next: Desk) => {
    onChange(next);
    journal.reload();
  };
  const row = (line: Line, undo: Line | undefined) => {
    const sentence = text.with(`line.${line.kind}`, { name: nameOf(line.memberId), holder: nameOf(line.holderId) });
    return (
      <li key={line.number}>
        <div>
          {undo ? <del>{sentence}</del> : sentence}{" "}
          {line.heldAt && <Badge tone="accent">{meetingText("afterwards")}</Badge>}
          {line.carriedFrom && <Badge>{deskText("carried")}</Badge>}
          <p class="quiet small">
            <Time at={line.heldAt ?? line.at} zone={zone} />
            {undo && (
              <>
                {" "}
                ·{" "}
                {undo.postponed ? deskText("undone.postponed") : deskText.with("undone.by", { name: nameOf(undo.by) })}
              </>
            )}
          </p>
        </div>
        {canWrite && mayUndo(line) && <UndoButton {...{ live, register, desk }} entry={line} onChange={showUndone} />}
      </li>
    );
  };
  return (
    <Await of={journal} fallback={<Skeleton rows={1} />}>
      {({ lines }) => {
        const undos = new Map(lines.map((line) => [line.undoes, line]));
        const shown = lines.filter(({ undoes, memberId }) => !undoes && (!only || only.has(memberId)));
        return <ShowMoreList of={shown.reverse()}>{(line) => row(line, undos.get(line.number))}</ShowMoreList>;
      }}
    </Await>
  );
}
