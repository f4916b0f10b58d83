import { useGet } from "../../api/queries";
import { brand } from "../../brand";
import { ButtonLink } from "../../components/form/button";
import { ErrorNotice } from "../../components/loading/error-notice";
import { lazy } from "../../components/loading/lazy";
import { Page } from "../../components/page/page";
import { SignInLink } from "../../components/page/sign-in-link";
import { messages } from "../../i18n/messages";
import { startHref, UseCaseCards } from "./use-case-cards";

const text = messages<typeof import("../../i18n/home.en.json")>("home");
const LatestResult = lazy(() => import("./latest-result"), ["showcase"], null, "at-once");
const ShowcasedSpaces = lazy(() => import("./showcased-spaces"), ["showcase", "spaces"], null, "at-once");
const OpenVotes = lazy(() => import("./open-votes"), ["showcase"], null, "at-once");

/** The start page for guests. It presents the product, or the organisation that the installation belongs to. */
export function GuestHome() {
  const { data, problem, reload } = useGet("/api/v1/showcase");
  const result = (
    <div class="hero-result">
      {problem ? <ErrorNotice problem={problem} reload={reload} /> : data && <LatestResult {...data} />}
    </div>
  );
  const [first] = data?.spaces ?? [];
  return data?.singleOrganisation ? (
    <div class="welcome" key="organisation">
      <Page
        title={first?.name ?? brand.name}
        lead={<bdi>{first?.about || text("members-sign-in")}</bdi>}
        actions={
          <>
            <SignInLink />
            {first && <ButtonLink label={text("all-votes")} href={`/s/${first.slug}`} />}
          </>
        }
      >
        {result}
        {first && <OpenVotes spaceId={first.id} />}
      </Page>
    </div>
  ) : (
    <div class="welcome">
      <Page
        title={text("guest.title")}
        lead={text("guest.lead")}
        actions={
          <>
            <ButtonLink kind="primary" label={text("vote.start")} href={startHref("vote")} />
            <ButtonLink label={text("find-space")} href="/spaces" />
          </>
        }
      >
        {result}
        <UseCaseCards />
        {data && first && <ShowcasedSpaces spaces={data.spaces} />}
      </Page>
    </div>
  );
}
