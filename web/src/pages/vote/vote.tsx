import "../../common";
import { useState } from "preact/hooks";
import { account } from "../../api/account/session";
import { useLiveTally } from "../../api/live";
import { useSpace } from "../../api/names";
import type { Schemas } from "../../api/types";
import { Notice } from "../../parts/page/notice";
import { useStore } from "../../store";
import { words } from "../../words/words";
import { Before } from "./before";
import { MyVote } from "./my-vote";
import { Outcome } from "./outcome";
import { Standing } from "./standing";
import { isSealed } from "./terms";
import { type LinkVoter, useVoter, VoterContext } from "./voter";
import { WhoVotedHow } from "./who-voted-how";

const text = words<typeof import("../../words/vote.en.json")>("vote");

interface Props {
  proposal: Schemas["Proposal"];
}

/** The vote for the holder of a link, or else for the person who is signed in. */
export default function Vote({ proposal, voter }: Props & { voter?: LinkVoter | undefined }) {
  return voter ? (
    <VoterContext.Provider value={{ ...voter, hasOnlyLink: true }}>
      <Phase proposal={proposal} />
    </VoterContext.Provider>
  ) : (
    <AccountVote proposal={proposal} />
  );
}

function AccountVote({ proposal }: Props) {
  const id = useStore(account)?.id ?? null;
  const space = useSpace(proposal.spaceId);
  return (
    <VoterContext.Provider value={{ id, space, hasOnlyLink: false }}>
      <Phase proposal={proposal} />
    </VoterContext.Provider>
  );
}

/** What there is to do or to see depends on how far the vote is. The tally knows of a change first. */
function Phase({ proposal }: Props) {
  const { id, state } = proposal;
  const { hasOnlyLink } = useVoter();
  const live = useLiveTally(id, (state === "ACTIVE" || state === "CANCELED") && !isSealed(proposal));
  const now = state === "ACTIVE" ? (live.tally?.state ?? state) : state;
  switch (now) {
    case "DRAFT":
    case "SIGNING":
    case "PENDING":
      return <Before proposal={proposal} />;
    case "ACTIVE":
      return <Running proposal={proposal} live={live} />;
    case "CANCELED":
      return live.tally && live.tally.ballots > 0 ? (
        <div class="vote">
          <Standing proposal={proposal} live={live} />
          <WhoVotedHow proposal={proposal} />
        </div>
      ) : (
        <Notice icon="close">{text("canceled")}</Notice>
      );
    case "HELD":
      return <Notice>{text("held")}</Notice>;
    default:
      return hasOnlyLink ? (
        <Notice icon="clock">
          <p>
            {text("outcome.NOT_OPEN")} <a href={`/p/${id}`}>{text("to-result")}</a>
          </p>
        </Notice>
      ) : (
        <Outcome proposal={proposal} />
      );
  }
}

/** The count comes once the ballot is there: it would be pushed down. */
function Running({ proposal, live }: Props & { live: ReturnType<typeof useLiveTally> }) {
  const [isReady, setReady] = useState(false);
  const [revision, setRevision] = useState(0);
  const isKnown = isReady && (isSealed(proposal) || live.tally !== null || live.problem !== null);
  return (
    <div class={isKnown ? "vote" : "vote waiting"}>
      <MyVote proposal={proposal} onReady={() => setReady(true)} onCast={setRevision} />
      {isKnown && <Standing proposal={proposal} live={live} />}
      {/* The key closes a list that does not have the voter's new ballot. */}
      {isKnown && live.tally !== null && <WhoVotedHow key={revision} proposal={proposal} />}
    </div>
  );
}
