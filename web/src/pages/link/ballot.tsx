import type { Schemas } from "../../api/types";
import { useGet } from "../../api/use";
import { signedAddress } from "../../files/addresses";
import { Access } from "../../parts/file/file-access";
import { Show } from "../../parts/loading/loaded";
import { Skeleton } from "../../parts/loading/skeleton";
import { Notice } from "../../parts/page/notice";
import { Page } from "../../parts/page/page";
import Markdown from "../../parts/text/markdown";
import { formatTime } from "../../words/dates";
import { words } from "../../words/words";
import { ToVoteButton } from "../proposal/to-vote";
import { VotePanel } from "../vote/panel";

const text = words<typeof import("../../words/link.en.json")>("link");

/** Below a text of up to so many characters, a phone shows the ballot after one swipe. */
const SHORT = 300;

const SIGNED = { addressOf: signedAddress };
const OPEN = {};

/** The proposal and the ballot, as far as a personal link may read them. */
export function LinkBallot({ id, grant: { voter, space } }: { id: string; grant: Schemas["BallotAccess"] }) {
  const loaded = useGet("/api/v1/proposals/{id}", { path: { id } });
  const end = loaded.data && text("ballot.until", { end: formatTime(new Date(loaded.data.endsAt)) });
  return (
    <Page title={loaded.data?.title ?? text("opening")} above={<bdi>{space.name}</bdi>} lead={end} narrow>
      <Show of={loaded} waiting={<Skeleton rows={3} lines={3} />}>
        {(proposal) => (
          <div class="stack">
            <Notice icon="people">
              <p>
                {text.with("ballot.of", {
                  name: (
                    <strong>
                      <bdi>{voter.displayName}</bdi>
                    </strong>
                  ),
                })}
              </p>
              <p class="small">
                <a href={`/p/${id}#vote`}>{text("ballot.not-me")}</a>
              </p>
            </Notice>
            {proposal.body.length > SHORT && <ToVoteButton />}
            <Access.Provider value={space.visibility === "PRIVATE" ? SIGNED : OPEN}>
              <Markdown>{proposal.body}</Markdown>
            </Access.Provider>
            <div id="vote" tabIndex={-1}>
              <VotePanel proposal={proposal} voter={{ id: voter.id, space }} />
            </div>
            <p>
              <a href="/">{text("ballot.more")}</a>
            </p>
          </div>
        )}
      </Show>
    </Page>
  );
}
