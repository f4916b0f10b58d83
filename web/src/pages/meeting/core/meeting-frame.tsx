// The frame of a meeting's pages: it loads the meeting, and has its title and the officers' tabs.
import type { ComponentChildren } from "preact";
import { account, linkAccess } from "../../../api/account/session";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page } from "../../../components/page/page";
import { SignInPrompt } from "../../../components/page/sign-in-prompt";
import { Tabs } from "../../../components/page/tabs";
import { SpaceFilesProvider } from "../../../files/space-files-provider";
import { type DisplayError, useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import { type LiveMeeting, useMeeting } from "./use-meeting";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

type MeetingPage = "member" | "desk" | "chair" | "sheet" | "screen" | "letters" | "list" | "minutes" | "edit";

interface Props {
  id: string;
  page: MeetingPage;
  narrow?: boolean;
  children(live: LiveMeeting): ComponentChildren;
}

export function MeetingFrame(props: Props) {
  const userId = useStore(account)?.id;
  return <FrameOfUser key={linkAccess.value?.voterId ?? userId} {...props} />;
}

function FrameOfUser({ id, page, narrow = false, children }: Props) {
  const isForAll = page === "member" || page === "screen";
  const loaded = useMeeting(id, isForAll ? "texts" : "all");
  const { meeting, space, offices } = loaded.data ?? {};
  const hasOffice = offices?.isOfficer || offices?.isAdmin;
  const isGuest = account.value === null && linkAccess.value === null;
  const toSpace = space && (
    <a href={`/s/${space.slug}/meetings`} dir="auto">
      {space.name}
    </a>
  );
  const toAgenda = (
    <a class="button small" href={`/m/${id}`}>
      {text("tab.member")}
    </a>
  );
  return (
    <div class="meeting" data-page={page}>
      <Page title={meeting?.details.title ?? text("title")} above={page !== "screen" && toSpace} narrow={narrow}>
        <Await of={loaded} fallback={<Skeleton rows={3} lines={3} />}>
          {(live) => (
            <SpaceFilesProvider space={live.space}>
              {hasOffice && page !== "screen" && <OfficerTabs live={live} page={page} />}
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

function OfficerTabs({ live: { meeting, offices }, page }: { live: LiveMeeting; page: MeetingPage }) {
  const { state, details } = meeting;
  const takesEntries = state === "NOTICED" || state === "ENDED";
  const isLive = details.form !== "POSTAL";
  const leads = offices.isChair || offices.isSecretary;
  const shown: Record<MeetingPage, boolean> = {
    member: state !== "DRAFT",
    desk: takesEntries,
    chair: takesEntries && isLive && leads,
    sheet: takesEntries && details.paper && offices.isOfficer,
    screen: state === "NOTICED" && isLive,
    letters: state === "NOTICED" && (leads || offices.isAdmin),
    list: takesEntries,
    minutes: takesEntries || state === "FINISHED",
    edit: takesEntries && (offices.isChair || offices.isAdmin),
  };
  const tabs = (Object.keys(shown) as MeetingPage[])
    .filter((one) => shown[one] || one === page)
    .map((one) => ({
      href: one === "member" ? `/m/${meeting.id}` : `/m/${meeting.id}/${one}`,
      label: text(`tab.${one}`),
      isCurrent: one === page,
    }));
  return tabs.length > 1 ? <Tabs label={text("title")} tabs={tabs} /> : null;
}
