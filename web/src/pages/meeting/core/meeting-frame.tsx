// The layout of a meeting's pages. Loads the meeting, checks access, and shows title, date and officers' tabs.
import type { ComponentChildren } from "preact";
import { account, linkAccess } from "../../../api/account/session";
import { ButtonLink } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page } from "../../../components/page/page";
import { SignInPrompt } from "../../../components/page/sign-in-prompt";
import { Time } from "../../../components/text/time";
import { SpaceFilesProvider } from "../../../files/space-files-provider";
import { type DisplayError, useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import { type MeetingPage, officerTabGroups } from "./officer-tab-groups";
import type { Meeting } from "./types";
import { type LiveMeeting, useMeeting } from "./use-meeting";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const OfficerTabs = lazy(() => import("./officer-tabs"), ["meeting-officers"], null, "at-once");
const RehearsalBanner = lazy(() => import("./rehearsal-banner"), ["meeting-officers"], null, "at-once");

interface Props {
  id: string;
  page: MeetingPage;
  /** Limits the page's width. With the officers' tabs, only the agenda and the form keep that limit. */
  narrow?: boolean;
  /** Shown to users with only a voting link, who cannot load the space. */
  spaceName?: string | undefined;
  children(live: LiveMeeting): ComponentChildren;
}

export function MeetingFrame(props: Props) {
  const userId = useStore(account)?.id;
  return <FrameOfUser key={`${props.id}/${linkAccess.value?.voterId ?? userId}`} {...props} />;
}

function FrameOfUser({ id, page, narrow = false, spaceName, children }: Props) {
  const isForAll = page === "member" || page === "screen";
  const loaded = useMeeting(id, isForAll ? "texts" : "all");
  const { meeting, space, offices } = loaded.data ?? {};
  const hasOffice = offices?.isOfficer || offices?.isAdmin;
  const isGuest = account.value === null && linkAccess.value === null;
  const stages = loaded.data && hasOffice && page !== "screen" ? officerTabGroups(loaded.data, page) : [];
  const hasTabs = stages.flatMap(({ tabs }) => tabs).length > 1;
  const toSpace = space ? (
    <a href={`/s/${space.slug}/meetings`} dir="auto">
      {space.name}
    </a>
  ) : (
    spaceName && <bdi>{spaceName}</bdi>
  );
  const toAgenda = <ButtonLink kind="small" label={text("tab.member")} href={`/m/${id}`} />;
  const content = (live: LiveMeeting) => (
    <SpaceFilesProvider space={live.space}>
      <ConnectionStatus problem={loaded.problem} />
      {isForAll || hasOffice || (page === "minutes" && !isGuest && live.meeting.state === "FINISHED") ? (
        children(live)
      ) : isGuest ? (
        <SignInPrompt />
      ) : (
        <Notice icon="lock" remedy={toAgenda}>
          {text("officers-only")}
        </Notice>
      )}
    </SpaceFilesProvider>
  );
  return (
    <div class="meeting" data-page={page}>
      <Page
        title={meeting?.details.title ?? text("title")}
        top={meeting?.origin?.kind === "REHEARSAL" && <RehearsalBanner realId={meeting.origin.meetingId} />}
        above={toSpace}
        lead={meeting && page !== "member" && <TimeAndPlace details={meeting.details} />}
        narrow={narrow && !hasTabs}
      >
        <Await of={loaded} fallback={<Skeleton rows={3} lines={3} />}>
          {(live) => (
            <div class={hasTabs ? "meeting-body with-tabs" : "meeting-body"}>
              {hasTabs && <OfficerTabs id={id} stages={stages} current={page} />}
              <div class="meeting-content">{content(live)}</div>
            </div>
          )}
        </Await>
        {isGuest && page === "member" && meeting === undefined && loaded.problem && (
          <p class="more">
            <a href="/code">{text("code")}</a>
          </p>
        )}
      </Page>
    </div>
  );
}

/** The meeting's time and place. Not used on the member page, which shows them itself. */
function TimeAndPlace({ details: { form, startsAt, endsAt, place } }: Pick<Meeting, "details">) {
  return (
    <>
      {form === "POSTAL" ? text.with("until", { time: <Time at={endsAt} /> }) : <Time at={startsAt} />}
      {place && " · "}
      {place && <bdi>{place}</bdi>}
    </>
  );
}

function ConnectionStatus({ problem }: { problem: DisplayError | null }) {
  const describeError = useDescribeError();
  if (problem?.code === "not-found" && linkAccess.value !== null) {
    return <Notice remedy={<a href="/code">{text("code")}</a>}>{text("code.ended")}</Notice>;
  }
  return (
    <div class="connection" role="status">
      {problem && <p class="offline">{problem.code === "no-answer" ? text("reconnecting") : describeError(problem)}</p>}
    </div>
  );
}
