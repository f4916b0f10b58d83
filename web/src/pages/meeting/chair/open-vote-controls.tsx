import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { useDraft } from "../../../components/form/drafts";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { formatAmount, formatWeight, type WeightScale } from "../../../i18n/weights";
import { serverNow } from "../core/clock";
import type { Subject } from "../core/subject/subjects";
import type { Floor } from "../core/types";
import { useDesk } from "../desk/use-desk";
import { describeFieldErrors, reloadAndRethrow } from "../register/officer-input";
import { PersonPicker } from "../register/person-picker";
import type { OfficerProps } from "../register/with-register";
import { OpenVoteDialog } from "./open-vote-dialog";
import { defaultExclusions, type VoteKind } from "./order";
import { forecastVote, type VoteForecast } from "./vote-forecast";
import { isVoidSecondRound, openingWarnings, secrecyRemedy } from "./vote-warnings";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props extends OfficerProps {
  floor: Floor;
  subject: Subject;
  /** The kinds of vote that can be opened. Empty while amendments are undecided; exclusions can still be edited. */
  kinds: readonly VoteKind[];
}

/** The chair's buttons that open a vote, and the picker for excluded members. Key it by item, to reset the picker. */
export function OpenVoteControls({ live, register, floor, subject, kinds }: Props) {
  const { meeting } = live;
  const desk = useDesk(live);
  const [kindToConfirm, setKindToConfirm] = useState<VoteKind | null>(null);
  const [chosenExclusions, setChosenExclusions, clear] = useDraft<string[] | null>(`excluded/${subject.item.id}`, null);
  // The server refuses to exclude someone who has left the space.
  const excluded = (chosenExclusions ?? defaultExclusions(subject.item)).filter((id) => register.byId.has(id));
  const rules = subject.voting?.rules ?? {};
  const scale = rules.oneMemberOneVote ? { weightDecimals: meeting.weightDecimals } : live.scale;
  const forecast = desk.data && forecastVote({ people: register.people, desk: desk.data, scale }, rules, excluded);
  const warningsOf = (kind: VoteKind, known: VoteForecast) =>
    openingWarnings({ kind, startsAt: meeting.details.startsAt, now: serverNow(), floor, forecast: known });
  const open = async (kind: VoteKind) => {
    const body = { subjectId: subject.id, textHash: subject.text.hash, kind, excluded };
    const request = api.post("/api/v1/meetings/{id}/floor/votes", { path: { id: meeting.id }, body });
    const { data } = await request.catch(reloadAndRethrow(live));
    clear();
    setKindToConfirm(null);
    live.applyFloor(data);
  };
  const labelOf = (kind: VoteKind) => {
    const isAnew = kind === "FIRST" && floor.vote !== null;
    return isAnew ? "anew" : kind === "AGAIN" && isVoidSecondRound(floor.vote) ? "SECOND_ROUND" : kind;
  };
  const remedy = forecast && kinds.some((kind) => kind !== "AGAIN") && secrecyRemedy(rules, forecast, floor);
  return (
    <Await of={{ ...desk, data: forecast }} fallback={<Skeleton rows={1} lines={1} />}>
      {(known) => (
        <>
          {remedy && (
            <Notice remedy={remedy === "correct" && <a href={`/m/${meeting.id}/edit`}>{meetingText("tab.edit")}</a>}>
              {`${text("secret.weights")} ${text(`secret.${remedy}`)}`}
            </Notice>
          )}
          {excluded.length > 0 && <Exclusions {...{ register, excluded, scale }} forecast={known} />}
          <div class="row">
            {kinds.map((kind) => (
              <ActionButton
                key={subject.id + kind}
                kind={labelOf(kind) === "AGAIN" ? "" : "primary"}
                onPress={async () => (warningsOf(kind, known).length > 0 ? setKindToConfirm(kind) : open(kind))}
                errorText={describeFieldErrors}
              >
                {text(`open.${labelOf(kind)}`)}
              </ActionButton>
            ))}
            {kinds.length === 0 && <p class="quiet">{text("amendments-first")}</p>}
          </div>
          <Disclosure title={text("exclude")}>
            {() => (
              <PersonPicker
                name="excluded"
                label={text("exclude.who")}
                register={register}
                find={register.searchMembers}
                multiple
                value={excluded}
                onChange={setChosenExclusions}
              />
            )}
          </Disclosure>
          {kindToConfirm && (
            <OpenVoteDialog
              {...{ live, scale }}
              warnings={warningsOf(kindToConfirm, known)}
              forecast={known}
              onOpen={() => open(kindToConfirm)}
              onClose={() => setKindToConfirm(null)}
            />
          )}
        </>
      )}
    </Await>
  );
}

interface ExclusionsProps extends Pick<OfficerProps, "register"> {
  excluded: readonly string[];
  /** Without `forecast` and `scale`, only the names are shown, not the lost proxies and weight. */
  forecast?: VoteForecast;
  scale?: WeightScale;
}

export function Exclusions({ register: { nameOf }, excluded, forecast, scale = {} }: ExclusionsProps) {
  return (
    <div class="stack tight">
      <p>{text("excluded", { names: formatList(excluded.map(nameOf)) })}</p>
      {forecast?.lostProxies.map(({ memberId, holderId }) => (
        <p key={memberId}>{text("excluded.proxy", { name: nameOf(memberId), holder: nameOf(holderId) })}</p>
      ))}
      {forecast && forecast.lostWeight > 0n && (
        <p>
          {text("excluded.weight", {
            weight: formatAmount(forecast.lostWeight, scale),
            all: formatWeight(forecast.weight, scale),
          })}
        </p>
      )}
    </div>
  );
}
