import { useGet } from "../../../api/queries";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Badge } from "../../../components/text/badge";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { ShortList } from "../register/short-list";
import { useReloadOnChange } from "../register/use-reload-on-change";
import { MemberName, type OfficerProps } from "../register/with-register";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** The entries of the desk, the newest first. `size` grows with each entry. */
export function JournalLines({ live, register, size }: OfficerProps & { size: number }) {
  const journal = useGet("/api/v1/meetings/{id}/floor/journal", { path: { id: live.meeting.id } });
  useReloadOnChange(size, journal.reload);
  const nameOf = (id: string | null) => id && <MemberName id={id} register={register} />;
  return (
    <Await of={journal} fallback={<Skeleton rows={1} />}>
      {({ lines }) => (
        <ShortList of={[...lines.entries()].reverse()}>
          {([i, { kind, memberId, holderId, at, heldAt }]) => (
            <li key={i}>
              <span>{text.with(`line.${kind}`, { name: nameOf(memberId), holder: nameOf(holderId) })}</span>
              {heldAt && <Badge tone="accent">{meetingText("afterwards")}</Badge>}
              <span class="quiet small">
                <Time at={heldAt ?? at} />
              </span>
            </li>
          )}
        </ShortList>
      )}
    </Await>
  );
}
