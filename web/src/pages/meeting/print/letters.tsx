// The page that prints letters for people whom the notice has not reached by mail.

import "../../chunks/register";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";

import { useGet } from "../../../api/queries";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { SearchField } from "../../../components/list/search-field";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { usePolling } from "../../../components/loading/use-polling";
import { Notice } from "../../../components/page/notice";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";
import type { LiveMeeting } from "../core/use-meeting";
import { type MemberRegister, useRegister } from "../register/use-register";
import { useSpaceZone } from "../register/use-space-zone";
import { issueLetterCodes } from "./letter-codes";
import { isOutdated, MAX_LETTERS, needsLetter, type Person, unreachedReasonsOf } from "./recipients";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");

const DetailsButton = lazy(
  () => import("../../space-settings/members/member-details"),
  ["manage-members"],
  null,
  "at-once",
);
const MAX_FOUND = 20;

export default function LettersPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="letters">
      {(live) => (live.meeting.state === "NOTICED" ? <Letters live={live} /> : <Notice>{text("not-now")}</Notice>)}
    </MeetingFrame>
  );
}

function Letters({ live }: { live: LiveMeeting }) {
  const register = useRegister(live);
  const { zone } = useSpaceZone(live);
  // The server returns each access code only once, so the rendered letters are kept in this page's memory.
  const [letters, setLetters] = useState<ComponentChildren>(null);
  useEffect(() => {
    if (letters) {
      window.print();
    }
  }, [letters]);
  const print = async (people: readonly Person[]) => {
    const [{ Letter }, paper] = await Promise.all([
      import("./letter"),
      live.meeting.details.paper ? import("./paper-ballots") : undefined,
    ]);
    const addressees = await issueLetterCodes(live.meeting, people).finally(register.reload);
    if (addressees) {
      setLetters(
        addressees.map((one) => (
          <Letter key={one.person.id} live={live} zone={zone} Ballots={paper?.PaperBallots} {...one} />
        )),
      );
    }
    return addressees !== null;
  };
  const again = <Button kind="small" label={text("print.again")} onClick={() => window.print()} />;
  return (
    <>
      <div class="stack screen-only">
        {letters && (
          <Notice icon="check" remedy={again}>
            {text("printed")}
          </Notice>
        )}
        <Await of={register} fallback={<Skeleton />}>
          {(loaded) => <RecipientChoice live={live} register={loaded} onEdited={register.reload} onPrint={print} />}
        </Await>
      </div>
      {letters}
    </>
  );
}

interface ChoiceProps {
  live: LiveMeeting;
  register: MemberRegister;
  onEdited(): void;
  /** Returns whether the letters were made. */
  onPrint(people: readonly Person[]): Promise<boolean>;
}

function RecipientChoice({ live, register: { people, search: find }, onEdited, onPrint }: ChoiceProps) {
  const { id, spaceId, steps } = live.meeting;
  const { data: delivery, problem, reload } = useGet("/api/v1/meetings/{id}/notice-delivery", { path: { id } });
  usePolling(reload, !delivery?.complete || delivery.waiting > 0);
  const [search, setSearch] = useState("");
  const [withWaiting, setWithWaiting] = useState(false);
  const [ticks, setTicks] = useState<Record<string, boolean>>({});
  const reasons = unreachedReasonsOf(people, delivery);
  const isChosen = (one: Person) => ticks[one.id] ?? needsLetter(one, reasons.get(one.id), withWaiting, steps);
  const chosen = people.filter(isChosen);
  const unaddressed = chosen.filter(({ postalAddress }) => !postalAddress).length;
  const shown = search
    ? find(search).slice(0, MAX_FOUND)
    : people.filter((one) => isChosen(one) || one.id in ticks || one.codeIssuedAt !== null);
  const print = async () => {
    const batch = chosen.slice(0, MAX_LETTERS);
    if (await onPrint(batch)) {
      setTicks((old) => ({ ...old, ...Object.fromEntries(batch.map((one) => [one.id, false])) }));
    }
  };
  return (
    <>
      <p class="row" role="status">
        {delivery?.complete
          ? text("mailed", { sent: delivery.sent, all: delivery.recipients })
          : text(problem ? "mailed.unknown" : "mailed.soon")}
        {Boolean(delivery?.waiting) && !withWaiting && (
          <Button
            kind="small"
            label={text("waiting", { number: delivery?.waiting ?? 0 })}
            onClick={() => setWithWaiting(true)}
          />
        )}
      </p>
      {unaddressed > 0 && (
        <Notice remedy={text(live.offices.isAdmin ? "postal.enter" : "postal.ask")}>
          {text("postal.missing", { number: unaddressed })}
        </Notice>
      )}
      <SearchField label={text("search")} value={search} onSearch={setSearch} />
      {search && shown.length === 0 && <p>{text("search.none")}</p>}
      <div class="stack tight">
        {shown.map((one) => (
          <div key={one.id} class="letter-choice">
            <label class="choice">
              <input
                type="checkbox"
                checked={isChosen(one)}
                onChange={() => setTicks({ ...ticks, [one.id]: !isChosen(one) })}
              />
              <span>
                <bdi>{one.name}</bdi>
                <span class="hint">
                  {isOutdated(one, steps) ? text("code.outdated") : hintOf(one, reasons.get(one.id))}
                </span>
                <bdi class="hint">{one.postalAddress?.replaceAll("\n", ", ") ?? text("postal.none")}</bdi>
              </span>
            </label>
            {live.offices.isAdmin && (
              <DetailsButton path={{ idOrSlug: spaceId, personId: one.id }} name={one.name} onSaved={onEdited} />
            )}
          </div>
        ))}
      </div>
      {chosen.length > 0 && (
        <div class="row minutes-bar">
          <ActionButton kind="primary" onPress={print}>
            {text("print.letters")}
          </ActionButton>
          {chosen.length > MAX_LETTERS && <span>{text("most", { number: MAX_LETTERS, all: chosen.length })}</span>}
        </div>
      )}
    </>
  );
}

function hintOf({ codeIssuedAt, codeUsed }: Person, reason: string | undefined): string | undefined {
  if (codeIssuedAt !== null) {
    return text(codeUsed ? "code.used" : "code.printed", { time: formatTime(new Date(codeIssuedAt)) });
  }
  return reason && (text.find(`reason.${reason}`) ?? text("reason.other"));
}
