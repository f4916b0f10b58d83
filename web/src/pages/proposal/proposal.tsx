import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { account } from "../../api/account/session";
import type { Problem } from "../../api/problem";
import { useGet } from "../../api/queries";
import { useSpaceOverview } from "../../api/space-overview";
import type { Schemas } from "../../api/types";
import { introOf } from "../../ballots/candidates";
import { Await } from "../../components/loading/await";
import { lazy } from "../../components/loading/lazy";
import { Page } from "../../components/page/page";
import { SpaceFilesProvider } from "../../files/space-files-provider";
import { messages } from "../../i18n/messages";
import type { Loaded } from "../../loaded";
import { canManage } from "../../rules/roles";
import type { PageProps } from "../../shell/router";
import { OfficialBadge } from "../spaces/official-badge";
import { ProposalByline } from "./byline";
import type { CountedQuorum } from "./facts/fact-texts";
import { ProposalFacts } from "./facts/proposal-facts";
import { spacePartsOf } from "./kind/vote-kinds";
import { LoadingPlaceholder, useHasScrolledPast } from "./loading-placeholder";
import { ProposalNotices } from "./notices";
import { useProposalContext } from "./proposal-context";
import { ProposalText } from "./proposal-text";
import { PublishedNotice } from "./published-notice";
import { isVotingOver, millisUntilStateChange } from "./timeline";
import { VotePanel } from "./vote/vote-panel";
import { isLinkToVote, SignInToVote, VoteAnchor } from "./vote-anchor";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

const ActionsSection = lazy(() => import("./actions/actions-section"), ["actions", "roles"], <LoadingPlaceholder />);
const SignaturesSection = lazy(() => import("./signatures"), ["roles"], <LoadingPlaceholder />);
const EndButtons = lazy(() => import("./end-buttons"), ["meeting"], null, "at-once");
const TurnoutLink = lazy(() => import("./turnout/turnout-link"), ["turnout"], null);
const VersionHistory = lazy(
  () => import("./versions/version-history"),
  ["versions", "actions", "roles"],
  <LoadingPlaceholder />,
);
const Discussion = lazy(() => import("./discussion/discussion"), ["discussion"], <LoadingPlaceholder />);

/** A title with more characters gets a smaller font, to leave room for the ballot on a phone. */
const LONG_TITLE = 80;

/** The page of one proposal: its text, vote, actions, timeline and discussion. */
export default function ProposalPage({ params: { id = "" } }: PageProps) {
  const loaded = useGet("/api/v1/proposals/{id}", { path: { id } });
  const [proposal, moveEnd] = useMovedEnd(loaded.data);
  const overview = useSpaceOverview(proposal?.spaceId ?? null);
  useReloadOnStateChange(proposal, loaded.reload);
  const mustSignIn = account.value === null && (loaded.problem as Problem | null)?.code === "not-found";
  return (
    <div class={(proposal?.title.length ?? 0) > LONG_TITLE ? "proposal-page long-title" : "proposal-page"}>
      <Page
        title={proposal?.title ?? text("title")}
        above={proposal ? <SpaceAndNumber space={overview.data?.space} number={proposal.number} /> : "\u00a0"}
      >
        {mustSignIn ? (
          <SignInToVote />
        ) : (
          <Await of={{ ...loaded, data: proposal }} fallback={<LoadingPlaceholder />}>
            {(data) => <ProposalContent proposal={data} overview={overview} reload={loaded.reload} moveEnd={moveEnd} />}
          </Await>
        )}
      </Page>
    </div>
  );
}

function SpaceAndNumber({ space, number }: { space: Schemas["Space"] | undefined; number: number }) {
  const identity = spacePartsOf(space)?.identity;
  return (
    <>
      {space ? (
        <a href={`/s/${space.slug}`} dir="auto">
          {space.name}
        </a>
      ) : (
        "\u00a0"
      )}{" "}
      {space && identity && (
        <>
          {identity} <OfficialBadge space={space} />{" "}
        </>
      )}
      · {text("number", { number })}
    </>
  );
}

interface ContentProps {
  proposal: Schemas["Proposal"];
  overview: Loaded<Schemas["SpaceOverview"]>;
  reload(): void;
  moveEnd(endsAt: string): void;
}

function ProposalContent({ proposal: loaded, overview, reload, moveEnd }: ContentProps) {
  // The server's reads lag behind a candidate's withdrawal, so the page applies it locally at once.
  const [withdrawn, setWithdrawn] = useState<number[]>([]);
  const proposal = withdrawn.length > (loaded.withdrawn?.length ?? 0) ? { ...loaded, withdrawn } : loaded;
  const [quorum, setQuorum] = useState<CountedQuorum>();
  const context = useProposalContext(proposal, overview);
  const space = overview.data?.space ?? null;
  const { kind } = context;
  const mayEnd = proposal.state === "ACTIVE" && kind.isEndedByAdmins && canManage(context.role);
  const isDraft = proposal.state === "DRAFT";
  // If the URL links to a comment, show the discussion at once instead of waiting for the vote to load.
  const isLinked = location.hash !== "" && !isLinkToVote();
  const vote = (
    <div class="proposal-main proposal-vote">
      {proposal.state === "SIGNING" && <SignaturesSection proposal={proposal} context={context} onChange={reload} />}
      <VoteAnchor title={proposal.title} followsText={!isVotingOver(proposal) && introOf(proposal).trim() !== ""}>
        <VotePanel proposal={proposal} kind={kind} space={space} onQuorum={setQuorum} />
      </VoteAnchor>
      {mayEnd && <EndButtons proposal={proposal} zone={context.zone} onMoved={moveEnd} />}
      {canManage(context.role) && <TurnoutLink proposal={proposal} />}
    </div>
  );
  return (
    <SpaceFilesProvider space={space} canModerate={context.canModerate}>
      <ProposalByline proposal={proposal} admins={context.admins} />
      <div class="proposal-main proposal-notices">
        {kind.header?.(context, reload)}
        <ProposalNotices proposal={proposal} kind={kind} canPropose={context.canPropose} />
        <PublishedNotice proposal={proposal} kind={kind} />
      </div>
      <ProposalGrid>
        {isVotingOver(proposal) && vote}
        <div class="proposal-main">
          <ProposalText proposal={proposal} />
          {proposal.actions.length > 0 && <ActionsSection proposal={proposal} context={context} onChange={reload} />}
        </div>
        {!isVotingOver(proposal) && vote}
        <ProposalFacts {...{ proposal, context, quorum }} onWithdrawn={setWithdrawn} onChange={reload} />
        <div class={isLinked ? "proposal-main" : "proposal-main after-vote"}>
          {context.isAuthor && proposal.revision > 1 && <VersionHistory proposal={proposal} zone={context.zone} />}
          {!isDraft && <Discussion proposal={proposal} context={context} />}
        </div>
      </ProposalGrid>
    </SpaceFilesProvider>
  );
}

/** Content below a `LoadingPlaceholder` stays hidden, unless the user has scrolled past it. */
function ProposalGrid({ children }: { children: ComponentChildren }) {
  return <div class={useHasScrolledPast() ? "proposal past" : "proposal"}>{children}</div>;
}

/** The server's reads lag behind a change of the end time, so the page applies it locally at once. */
function useMovedEnd(loaded: Schemas["Proposal"] | null) {
  const [moved, setMoved] = useState<{ from: string | undefined; to: string }>();
  const proposal = useMemo(
    () => (loaded && loaded.endsAt === moved?.from ? { ...loaded, endsAt: moved.to } : loaded),
    [loaded, moved],
  );
  return [proposal, (to: string) => setMoved({ from: loaded?.endsAt, to })] as const;
}

/** Reloads the proposal when its vote opens or closes while the page is open. */
function useReloadOnStateChange(proposal: Schemas["Proposal"] | null, reload: () => void): void {
  useEffect(() => {
    const wait = proposal && millisUntilStateChange(proposal);
    if (wait === null) {
      return;
    }
    // A hidden page waits until it is visible again.
    const reloadIfVisible = () => document.hidden || reload();
    const timer = setTimeout(() => {
      document.addEventListener("visibilitychange", reloadIfVisible);
      reloadIfVisible();
    }, wait);
    return () => {
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", reloadIfVisible);
    };
  }, [proposal, reload]);
}
