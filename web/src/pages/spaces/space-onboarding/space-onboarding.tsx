import { RequireSignIn } from "../../../account/require-sign-in";
import { useMembership } from "../../../api/membership";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { canManage } from "../../../rules/roles";
import type { PageProps } from "../../../shell/router";
import { QuickInviteForm } from "./quick-invite-form";
import { ShareLink } from "./share-link";

const text = messages<typeof import("../../../i18n/space-onboarding.en.json")>("space-onboarding");
const TokenCard = lazy(
  () => import("../../../connected/token-card"),
  ["problems", "token-space"],
  <Skeleton rows={1} lines={3} />,
  "at-once",
);

/** The page with the first steps in a new space: invite people, write a proposal or call a meeting, read the rules. */
export default function SpaceOnboardingPage({ params: { slug = "" } }: PageProps) {
  return <RequireSignIn title={text("guest")}>{() => <Onboarding slug={slug} />}</RequireSignIn>;
}

function Onboarding({ slug }: { slug: string }) {
  const space = useGet("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug: slug } });
  return (
    <Page
      title={space.data ? text("title", { space: space.data.name }) : "\u00a0"}
      above={<a href={`/s/${slug}`}>{text("to-space")}</a>}
      narrow
    >
      <Await of={space} fallback={<Skeleton rows={6} lines={3} />}>
        {(found) => <Steps space={found} />}
      </Await>
    </Page>
  );
}

function Steps({ space }: { space: Schemas["Space"] }) {
  const { member, isKnown } = useMembership(space.id);
  if (!isKnown) {
    return <Skeleton rows={6} lines={3} />;
  }
  const holdsMeetings = !space.token && canManage(member?.role);
  // Highlight the button for the purpose that the founder chose on the start page.
  const buttonFor = (purpose: string) => (location.search === `?for=${purpose}` ? "button primary" : "button");
  return (
    <ol class="steps below">
      {space.token && (
        <li>
          <h2>{text("token")}</h2>
          <TokenCard {...space.token} />
          {canManage(member?.role) && (
            <p class="row">
              <ButtonLink label={text("token.exclude")} href={`/s/${space.slug}/members`} />
            </p>
          )}
        </li>
      )}
      {!space.token && canManage(member?.role) && (
        <li>
          <h2>{text("invite")}</h2>
          {space.joinWithoutWeight && (
            <Notice
              icon="vote"
              remedy={
                <ButtonLink kind="small" label={text("weights.action")} href={`/s/${space.slug}/settings/weights`} />
              }
            >
              {text("weights")}
            </Notice>
          )}
          <ShareLink space={space} />
          <QuickInviteForm space={space} />
        </li>
      )}
      <li>
        <h2>{text(holdsMeetings ? "write-or-meet" : "write")}</h2>
        <p class="row">
          <a class={buttonFor("vote")} href={`/write?space=${space.slug}`}>
            {text("write.action")}
          </a>
          {holdsMeetings && (
            <a class={buttonFor("meeting")} href={`/s/${space.slug}/meetings/new`}>
              {text("meeting.action")}
            </a>
          )}
        </p>
      </li>
      <li>
        <h2>{text("rules")}</h2>
        <p class="row">
          <ButtonLink label={text("rules.action")} href={`/s/${space.slug}/rules`} />
        </p>
      </li>
    </ol>
  );
}
