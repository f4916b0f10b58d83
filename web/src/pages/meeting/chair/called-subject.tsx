import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { useDraft } from "../../../components/form/drafts";
import { lazy } from "../../../components/loading/lazy";
import { confirm } from "../../../components/overlay/dialog";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { AmendmentButton } from "../core/amendment-button";
import { SubjectHeading, SubjectText } from "../core/subject-view";
import { proposalOf, type Subject } from "../core/subjects";
import type { Floor } from "../core/types";
import { VoteProgress } from "../core/vote-progress";
import { VoteResult } from "../core/vote-result";
import { causeOf } from "../register/officer-input";
import { MembersField, PersonPicker } from "../register/person-picker";
import type { OfficerProps } from "../register/with-register";
import { AmendmentList } from "./amendment-list";
import { AwaitedTrustees } from "./awaited-trustees";
import { lastExcluded, lastVoteOn, type VoteKind, votesToOpen } from "./order";
import { RunningVote } from "./running-vote";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const ItemRules = lazy(() => import("../member/item-rules"), ["rules"], null, "at-once");

interface Props extends OfficerProps {
  floor: Floor;
  subject: Subject;
  call(subjectId: string): Promise<void>;
}

/** The item or amendment that the hall sees, with its vote. Key it by the item, to which exclusions belong. */
export function CalledSubject({ live, register, floor, subject, call }: Props) {
  const { item, amendment, voting } = subject;
  const { vote } = floor;
  const [chosen, setChosen] = useDraft<string[] | null>(`excluded/${item.id}`, null);
  const excluded = chosen ?? lastExcluded(item);
  const mayOpen = live.offices.isChair && floor.state === "NOTICED";
  const kinds = mayOpen ? votesToOpen(subject, floor) : [];
  const open = async (kind: VoteKind) => {
    if (
      kind === "AGAIN" &&
      !(await confirm({ title: text("open.AGAIN"), body: <p>{text("again.hint")}</p>, action: text("open.AGAIN") }))
    ) {
      return;
    }
    const body = { subjectId: subject.id, textHash: subject.text.hash, kind, excluded };
    try {
      live.applyFloor(
        (await api.post("/api/v1/meetings/{id}/floor/votes", { path: { id: floor.meetingId }, body })).data,
      );
    } catch (problem) {
      live.reload();
      throw problem;
    }
  };
  const shownExcluded = kinds.length > 0 || !vote ? excluded : vote.excluded;
  const isUnvoted = voting !== null && !lastVoteOn(item.id, floor);
  return (
    <section class="card stack">
      <SubjectHeading subject={subject} vote={vote} />
      {vote && <VoteProgress vote={vote} />}
      {vote?.phase === "ACTIVE" && <RunningVote key={vote.proposalId} {...{ live, register, vote }} />}
      {vote?.phase === "ACTIVE" && vote.tooFewOnline && (
        <Notice>{text("few-online", { least: Number(voting?.rules?.leastBallots) })}</Notice>
      )}
      {vote?.phase === "TALLYING" && voting?.rules?.secret && (
        <AwaitedTrustees id={vote.proposalId} register={register} />
      )}
      {vote?.phase === "PAPER" && (
        <a class="button" href={`/m/${floor.meetingId}/sheet`}>
          {text("to-sheet")}
        </a>
      )}
      {vote?.phase === "CLOSED" && <VoteResult key={vote.proposalId} id={vote.proposalId} />}
      {kinds.length > 0 && (
        <div class="row">
          {kinds.map((kind) => (
            <ActionButton
              key={subject.id + kind}
              kind={kind === "AGAIN" ? "" : "primary"}
              onPress={() => open(kind)}
              errorText={causeOf}
            >
              {text(`open.${kind}`)}
            </ActionButton>
          ))}
        </div>
      )}
      {voting && !vote && kinds.length === 0 && !amendment && (
        <p class="quiet">
          {mayOpen ? text("amendments-first") : floor.state === "NOTICED" ? text("chair.only") : meetingText("over")}
        </p>
      )}
      {shownExcluded.length > 0 && (
        <p>{text("excluded", { names: formatList(shownExcluded.map((id) => register.byId.get(id)?.name ?? "…")) })}</p>
      )}
      {(vote?.phase !== "CLOSED" || amendment) && (
        <SubjectText subject={subject} wording={vote && proposalOf(live.meeting, vote)} />
      )}
      {!amendment && isUnvoted && (
        <>
          <AmendmentList {...{ live, register, item, call }} />
          <AmendmentButton live={live} item={item} label={text("amendment.enter")}>
            <MembersField name="moverId" label={text("amendment.mover")} register={register} />
          </AmendmentButton>
        </>
      )}
      {voting && (
        <div>
          {mayOpen && (kinds.length > 0 || !vote) && (
            <Disclosure title={text("exclude")}>
              {() => (
                <PersonPicker
                  name="excluded"
                  label={text("exclude.who")}
                  register={register}
                  find={register.searchMembers}
                  multiple
                  value={excluded}
                  onChange={setChosen}
                />
              )}
            </Disclosure>
          )}
          <Disclosure title={meetingText("rules")}>{() => <ItemRules voting={voting} scale={live.scale} />}</Disclosure>
          {vote && <a href={`/p/${vote.proposalId}`}>{meetingText("to-vote")}</a>}
        </div>
      )}
    </section>
  );
}
