import { RequireSignIn } from "../../../account/require-sign-in";
import { useSpaceOverview } from "../../../api/space-overview";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page } from "../../../components/page/page";
import { SpaceFilesProvider } from "../../../files/space-files-provider";
import { messages } from "../../../i18n/messages";
import { canManage } from "../../../rules/roles";
import { navigate, type PageProps } from "../../../shell/router";
import { LazyPlanForm } from "./form/lazy-plan-form";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

/** The page on which an admin drafts a meeting. */
export default function NewMeetingPage({ params: { slug = "" } }: PageProps) {
  return <RequireSignIn title={text("new")}>{({ id }) => <NewMeeting key={id} slug={slug} />}</RequireSignIn>;
}

function NewMeeting({ slug }: { slug: string }) {
  const overview = useSpaceOverview(slug);
  const toSpace = overview.data && (
    <a href={`/s/${slug}/meetings`} dir="auto">
      {overview.data.space.name}
    </a>
  );
  return (
    <Page title={text("new")} above={toSpace ?? "\u00a0"} narrow>
      <Await of={overview} fallback={<Skeleton rows={3} lines={1} />}>
        {({ space, membership }) =>
          canManage(membership?.role) ? (
            <SpaceFilesProvider space={space}>
              <LazyPlanForm spaceId={space.id} onDone={({ id }) => navigate(`/m/${id}/edit`, { replace: true })} />
            </SpaceFilesProvider>
          ) : (
            <Notice icon="lock">{text("admins-only")}</Notice>
          )
        }
      </Await>
    </Page>
  );
}
