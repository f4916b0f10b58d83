import "../../chunks/hall";
import { useEffect, useMemo, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { Field, Options } from "../../../components/form/field";
import { FilterSelect } from "../../../components/list/filter-select";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { usePolling } from "../../../components/loading/use-polling";
import { toast } from "../../../components/overlay/toast";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { toZonedInput } from "../../write/time/time-zone";
import { AttendanceBar } from "../core/attendance-bar";
import { serverNow } from "../core/clock";
import type { LiveMeeting } from "../core/use-meeting";
import { requireTime } from "../register/officer-input";
import { ShowMoreList } from "../register/show-more-list";
import { useSpaceZone } from "../register/use-space-zone";
import { type OfficerProps, WithRegister } from "../register/with-register";
import { AttendanceJournal } from "./attendance-journal";
import { type AttendanceStatus, attendanceLookup, type Desk, PRESENCE_STATES } from "./attendance-status";
import { confirmEarlyCheckIn } from "./confirmations";
import { deskSearch } from "./desk-order";
import { DeskRow } from "./desk-row";
import { acceptedTime, defaultBackdatedTime, isRehearsal } from "./desk-times";
import { FormerMemberProxies } from "./former-member-proxies";
import { AddGuestButton } from "./guest-button";
import { UnconfirmedEntries } from "./unconfirmed-entries";
import { useDesk } from "./use-desk";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const deskText = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");

const MAX_PEOPLE_FOR_POLLING = 500;

/** The check-in desk of a meeting: attendance totals, entries that await confirmation, and the member list. */
export default function DeskPanel({ live }: { live: LiveMeeting }) {
  const loaded = useDesk(live);
  return (
    <WithRegister live={live}>
      {(register, onNewMember) => (
        <Await of={loaded} fallback={<Skeleton rows={3} lines={1} />}>
          {(desk) => <LoadedDesk {...{ live, register, desk, onNewMember }} onChange={loaded.apply} />}
        </Await>
      )}
    </WithRegister>
  );
}

interface Props extends OfficerProps {
  desk: Desk;
  onChange(desk: Desk): void;
  onNewMember(): void;
}

function LoadedDesk({ live, register, desk, onChange, onNewMember }: Props) {
  const { id, state, details } = live.meeting;
  const { zone, hint } = useSpaceZone(live);
  const [typed, setTyped] = useState("");
  const [filter, setFilter] = useState<AttendanceStatus["presence"] | "waits" | "">("");
  const [heldAt, setHeldAt] = useState<string | null>(null);
  const statusOf = useMemo(() => attendanceLookup(desk), [desk]);
  const search = useMemo(() => deskSearch(register.people), [register]);
  const found = useMemo(
    () =>
      search(typed).filter(
        ({ id }) =>
          !filter || (filter === "waits" ? statusOf(id).awaitsConfirmation : statusOf(id).presence === filter),
      ),
    [search, typed, filter, statusOf],
  );
  const ownWaiting = desk.proxies.filter(({ confirmed, enteredBy }) => !confirmed && enteredBy === account.value?.id);
  // Ids missing from the register: another desk has added a member, or an invitee has accepted.
  const unknownIds = [...desk.present, ...desk.proxies.flatMap(({ memberId, holderId }) => [memberId, holderId])]
    .filter((one) => !register.byId.has(one))
    .join();
  useEffect(() => (unknownIds ? onNewMember() : undefined), [unknownIds, onNewMember]);

  // Poll while invitees are listed: the event stream does not report that one has accepted.
  const isWorthPolling = found.length === 1 || register.people.length <= MAX_PEOPLE_FOR_POLLING;
  usePolling(onNewMember, isWorthPolling && found.some(({ invited }) => invited));

  // `journal` is the attendance log's length. The stream is throttled, so use the desk's counts if they are newer.
  const floor =
    live.floor && desk.journal > live.floor.journal ? { ...live.floor, attendance: desk.attendance } : live.floor;
  const isPostal = details.form === "POSTAL";
  const acceptsEntries = isPostal
    ? state === "NOTICED" && Date.parse(details.startsAt) > serverNow()
    : state === "NOTICED" || state === "ENDED";
  const canWrite = acceptsEntries && live.offices.isOfficer;
  const isBackdated = heldAt !== null || state === "ENDED";
  const shownTime = heldAt ?? toZonedInput(defaultBackdatedTime(live.meeting, serverNow()), zone);
  const showNewMember = (name?: string) => {
    setTyped(name ?? typed);
    onNewMember();
  };
  const enter = async (line: Schemas["JournalRequest"]) => {
    const time = isBackdated && acceptedTime(live.meeting, requireTime("heldAt", shownTime, zone));
    const body = { ...line, ...(time && { heldAt: time, mayWait: true }) };
    const { data } = await api.post("/api/v1/meetings/{id}/floor/journal", { path: { id }, body });
    onChange(data);
    if (isBackdated) {
      const waits = data.corrections.some(
        ({ number, memberId }) => number > desk.journal && memberId === line.memberId,
      );
      toast(text(waits ? "afterwards.waits" : data.journal > desk.journal ? "afterwards.done" : "afterwards.same"));
    }
  };
  return (
    <>
      <AttendanceBar live={{ floor }} />
      {!canWrite && <Notice icon="lock">{text(acceptsEntries ? "desk.officers-only" : "desk.closed")}</Notice>}
      {!acceptsEntries && state === "NOTICED" && details.paper && details.proxyLimit !== 0 && (
        <p>{text("desk.late-proxy")}</p>
      )}
      {canWrite && isBackdated && (
        <Notice
          icon="clock"
          remedy={
            state !== "ENDED" && <Button kind="small" label={text("afterwards.stop")} onClick={() => setHeldAt(null)} />
          }
        >
          <Field
            name="heldAt"
            hint={hint}
            label={text("afterwards.time")}
            type="datetime-local"
            dir="ltr"
            value={shownTime}
            onInput={({ currentTarget }) => setHeldAt(currentTarget.value)}
          />
        </Notice>
      )}
      {canWrite && <UnconfirmedEntries {...{ live, register, desk, onChange }} />}
      <div class="desk-search">
        <Field
          name="q"
          label={text("search")}
          type="search"
          autocomplete="off"
          value={typed}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        {(!isPostal || ownWaiting.length > 0 || filter) && (
          <FilterSelect label={text("attendance")} value={filter} onChange={setFilter}>
            <option value="">{text("all")}</option>
            {!isPostal && <Options of={PRESENCE_STATES} label={(where) => text(where)} />}
            <option value="waits">{deskText("waits")}</option>
          </FilterSelect>
        )}
      </div>
      {canWrite && ownWaiting.length > 0 && filter !== "waits" && (
        <p class="small">
          {deskText("waiting", { number: ownWaiting.length })}{" "}
          <button
            type="button"
            class="link"
            onClick={() => {
              setTyped("");
              setFilter("waits");
            }}
          >
            {deskText("waiting.show")}
          </button>
        </p>
      )}
      {found.length === 0 && <p role="status">{text("not-found")}</p>}
      <ShowMoreList of={found}>
        {(person) => (
          <DeskRow
            key={person.id}
            {...{ live, register, person, canWrite, isBackdated, enter, desk, onChange }}
            mayCheckIn={() => confirmEarlyCheckIn(live, zone)}
            onNewMember={showNewMember}
            status={statusOf(person.id)}
          />
        )}
      </ShowMoreList>
      {canWrite && <FormerMemberProxies {...{ desk, register, enter }} />}
      {canWrite && (
        <div class="row">
          {live.offices.isAdmin && !isRehearsal(live.meeting) && <AddGuestButton live={live} onAdded={showNewMember} />}
          {!isPostal && !isBackdated && (
            <Button
              kind="small"
              label={text("afterwards")}
              onClick={() => {
                setHeldAt(shownTime);
                scrollTo(0, 0);
              }}
            />
          )}
        </div>
      )}
      {desk.journal > 0 && (
        <Disclosure title={text("journal")}>
          {() => (
            <AttendanceJournal
              {...{ live, register, desk, canWrite, onChange }}
              only={typed ? new Set(found.map(({ id }) => id)) : null}
            />
          )}
        </Disclosure>
      )}
    </>
  );
}
