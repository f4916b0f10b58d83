import "../common";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { account } from "../api/account/session";
import { useSpace } from "../api/names";
import type { Problem } from "../api/problem";
import type { Schemas } from "../api/types";
import { useGet } from "../api/use";
import { FilesOf } from "../files/files-of";
import { later } from "../parts/loading/later";
import { Show } from "../parts/loading/loaded";
import { Page } from "../parts/page/page";
import Markdown from "../parts/text/markdown";
import { runs } from "../rules/roles";
import type { PageProps } from "../shell/router";
import { words } from "../words/words";
import { Beside } from "./proposal/beside";
import { Facts } from "./proposal/facts";
import { Notices } from "./proposal/notices";
import { Room, useIsPast } from "./proposal/room";
import { Signatures } from "./proposal/signatures";
import { isOver, nextChangeOf } from "./proposal/steps";
import { isLinkToVote, SignInToVote, ToVoteButton, VoteAnchor } from "./proposal/to-vote";
import { useCircumstances } from "./proposal/use-circumstances";
import { VotePanel } from "./vote/panel";

const text = words<typeof import("../words/proposal.en.json")>("proposal");

const Actions = later(() => import("./proposal/actions/actions"), ["actions"], <Room />);
const TurnoutLink = later(() => import("./turnout/link"), ["turnout"], null);
const Versions = later(() => import("./proposal/versions/versions"), ["versions", "actions"], <Room />);
const Discussion = later(() => import("./proposal/discussion/discussion"), ["discussion"], <Room />);

/** One proposal: what it says, the vote, how it goes on, and what people think of it. */
export default function ProposalPage({ params: { id = "" } }: PageProps) {
  const loaded = useGet("/api/v1/proposals/{id}", { path: { id } });
  const proposal = loaded.data;
  useFreshState(proposal, loaded.again);
  const mustSignIn =
    isLinkToVote() && account.value === null && (loaded.problem as Problem | null)?.code === "not-found";
  return (
    <Page title={proposal?.title ?? text("title")} above={proposal ? <Origin proposal={proposal} /> : "\u00a0"}>
      {mustSignIn ? (
        <SignInToVote />
      ) : (
        <Show of={loaded} waiting={<Room />}>
          {(data) => <Whole proposal={data} again={loaded.again} />}
        </Show>
      )}
    </Page>
  );
}

/** The space that decides, and the number of the proposal in it. */
function Origin({ proposal: { spaceId, number } }: { proposal: Schemas["Proposal"] }) {
  const space = useSpace(spaceId);
  return (
    <>
      {space ? (
        <a href={`/s/${space.slug}`} dir="auto">
          {space.name}
        </a>
      ) : (
        "\u00a0"
      )}{" "}
      · {text("number", { number })}
    </>
  );
}

function Whole({ proposal, again }: { proposal: Schemas["Proposal"]; again(): void }) {
  const around = useCircumstances(proposal);
  const isDraft = proposal.state === "DRAFT";
  // A link to a comment moves the focus there, which must not wait for the vote.
  const isLinked = location.hash !== "" && !isLinkToVote();
  const vote =
    proposal.state === "SIGNING" ? (
      <Signatures proposal={proposal} around={around} onChange={again} />
    ) : (
      <VoteAnchor title={proposal.title}>
        <VotePanel proposal={proposal} />
      </VoteAnchor>
    );
  return (
    <FilesOf space={useSpace(proposal.spaceId)} canModerate={around.canModerate}>
      <Facts proposal={proposal} />
      {proposal.state === "ACTIVE" && <ToVoteButton />}
      <Parts>
        <div class="proposal-main">
          <Notices proposal={proposal} />
          {isOver(proposal) && vote}
          <section>
            <h2 class="hidden">{text("text")}</h2>
            <Markdown>{proposal.body}</Markdown>
          </section>
          {!isOver(proposal) && !isDraft && vote}
          {runs(around.role) && <TurnoutLink proposal={proposal} />}
          {proposal.actions.length > 0 && <Actions proposal={proposal} around={around} onChange={again} />}
        </div>
        <Beside proposal={proposal} around={around} onChange={again} />
        <div class={isLinked ? "proposal-main" : "proposal-main after-vote"}>
          {around.isAuthor && proposal.revision > 1 && <Versions proposal={proposal} zone={around.zone} />}
          {!isDraft && <Discussion proposal={proposal} around={around} />}
        </div>
      </Parts>
    </FilesOf>
  );
}

/** All below a part that is waited for stays out of sight, unless people have scrolled there. */
function Parts({ children }: { children: ComponentChildren }) {
  return <div class={useIsPast() ? "proposal past" : "proposal"}>{children}</div>;
}

/** Reads the proposal again when its vote begins or ends while the page is open. */
function useFreshState(proposal: Schemas["Proposal"] | null, again: () => void): void {
  useEffect(() => {
    const wait = proposal && nextChangeOf(proposal);
    if (wait === null) {
      return;
    }
    // Pages that no one looks at wait until someone does.
    const look = () => document.hidden || again();
    const timer = setTimeout(() => {
      document.addEventListener("visibilitychange", look);
      look();
    }, wait);
    return () => {
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", look);
    };
  }, [proposal, again]);
}
