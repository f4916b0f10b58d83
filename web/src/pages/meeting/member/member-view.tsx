import "../../chunks/ballot";
import { useContext, useEffect } from "preact/hooks";
import { account } from "../../../api/account/session";
import type { Schemas } from "../../../api/types";
import { FileAccessContext } from "../../../components/file/file-access";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { SignInLink } from "../../../components/page/sign-in-link";
import { signedUrlOf } from "../../../files/signed-url-of";
import { messages } from "../../../i18n/messages";
import { VoterContext } from "../../proposal/vote/voter-context";
import { OutboxNotice } from "../ballot/outbox-notice";
import { proposalOf, subjectOf } from "../core/subject/subjects";
import type { Floor } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { preloadVotingCode } from "../core/vote/preload";
import { Agenda } from "./agenda";
import { CurrentSubject } from "./current-subject";
import { MeetingFacts } from "./meeting-facts";
import { useMeetingMember } from "./meeting-member";
import { Presence } from "./presence";
import { Proxies } from "./proxies";
import { termsOf } from "./representation";
import { useReloadForOutcomes } from "./vote-outcomes";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const PostalBallots = lazy(
  () => import("../ballot/postal-ballots"),
  ["ballot", "vote"],
  <Skeleton rows={3} />,
  "at-once",
);

const SIGNED_FILE_ACCESS = { addressOf: signedUrlOf };
const PUBLIC_FILE_ACCESS = {};

interface Props {
  live: LiveMeeting;
  floor: Floor;
  link: Schemas["MeetingAccess"] | null;
}

/** The content of a member's meeting page: presence, open ballots and proxies first, then the agenda. */
export default function MemberView({ live, floor, link }: Props) {
  const { meeting } = live;
  const person = link?.voter ?? account.value;
  const voter = { id: person?.id ?? null, space: link?.space ?? live.space, hasOnlyLink: link !== null };
  const member = useMeetingMember(floor, link?.readOnly ? null : voter.id, voter.hasOnlyLink);
  const files = useContext(FileAccessContext);
  useEffect(() => preloadVotingCode(meeting), [meeting]);
  useReloadForOutcomes(live, floor);

  const isPostal = meeting.details.form === "POSTAL";
  const isOngoing = floor.state === "NOTICED";
  const isCalled = isOngoing && floor.subjectId !== null;
  const openPostalVotes = floor.votes.filter(({ phase }) => isPostal && member && phase === "ACTIVE");
  const onBallot = openPostalVotes.flatMap((vote) => {
    const [proposal, subject] = [proposalOf(meeting, vote), subjectOf(meeting, vote.itemId)];
    return proposal && subject ? { proposal, number: subject.number, terms: termsOf(subject.item, floor) } : [];
  });
  const facts = <MeetingFacts live={live} state={floor.state} />;
  return (
    <VoterContext.Provider value={{ ...voter, holder: member?.proxy }}>
      <FileAccessContext.Provider
        value={link === null ? files : link.space.visibility === "PRIVATE" ? SIGNED_FILE_ACCESS : PUBLIC_FILE_ACCESS}
      >
        <div class="stack member-view">
          {member && <OutboxNotice live={live} member={member} />}
          {!isCalled && facts}
          {isOngoing && person === null && (
            <p class="row">
              <SignInLink />
              <a href="/code">{text("code")}</a>
            </p>
          )}
          {isOngoing && member && <Presence live={live} member={member} name={person?.displayName ?? ""} />}
          {isOngoing && !isPostal && <CurrentSubject live={live} floor={floor} member={member} />}
          {isOngoing && member && <Proxies live={live} floor={floor} member={member} />}
          {member && onBallot.length > 0 && <PostalBallots votes={onBallot} member={member} />}
          <Agenda live={live} floor={floor} member={member} without={openPostalVotes.map(({ itemId }) => itemId)} />
          {isCalled && facts}
        </div>
      </FileAccessContext.Provider>
    </VoterContext.Provider>
  );
}
