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
import { preloadCode } from "../core/vote/preload";
import { Agenda } from "./agenda";
import { CurrentSubject } from "./current-subject";
import { useEndings } from "./endings";
import { MeetingFacts } from "./meeting-facts";
import { Presence } from "./presence";
import { Proxies } from "./proxies";
import { termsOf } from "./representation";
import { useSeat } from "./seat";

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
  const seat = useSeat(floor, link?.readOnly ? null : voter.id, voter.hasOnlyLink);
  const files = useContext(FileAccessContext);
  useEffect(() => preloadCode(meeting), [meeting]);
  useEndings(live, floor);

  const isPostal = meeting.details.form === "POSTAL";
  const isOngoing = floor.state === "NOTICED";
  const isCalled = isOngoing && floor.subjectId !== null;
  const openPostalVotes = floor.votes.filter(({ phase }) => isPostal && seat && phase === "ACTIVE");
  const onBallot = openPostalVotes.flatMap((vote) => {
    const [proposal, subject] = [proposalOf(meeting, vote), subjectOf(meeting, vote.itemId)];
    return proposal && subject ? { proposal, number: subject.number, terms: termsOf(subject.item, floor) } : [];
  });
  const facts = <MeetingFacts live={live} state={floor.state} />;
  return (
    <VoterContext.Provider value={{ ...voter, holder: seat?.proxy }}>
      <FileAccessContext.Provider
        value={link === null ? files : link.space.visibility === "PRIVATE" ? SIGNED_FILE_ACCESS : PUBLIC_FILE_ACCESS}
      >
        <div class="stack member-view">
          {seat && <OutboxNotice live={live} seat={seat} />}
          {!isCalled && facts}
          {isOngoing && person === null && (
            <p class="row">
              <SignInLink />
              <a href="/code">{text("code")}</a>
            </p>
          )}
          {isOngoing && seat && <Presence live={live} seat={seat} name={person?.displayName ?? ""} />}
          {isOngoing && !isPostal && <CurrentSubject live={live} floor={floor} seat={seat} />}
          {isOngoing && seat && <Proxies live={live} floor={floor} seat={seat} />}
          {seat && onBallot.length > 0 && <PostalBallots votes={onBallot} seat={seat} />}
          <Agenda live={live} floor={floor} seat={seat} without={openPostalVotes.map(({ itemId }) => itemId)} />
          {isCalled && facts}
        </div>
      </FileAccessContext.Provider>
    </VoterContext.Provider>
  );
}
