// Shows the proposal and the ballot to the holder of a personal voting link.

import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { bodyToShow } from "../../ballots/candidates";
import { FileAccessContext } from "../../components/file/file-access";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import Markdown from "../../components/text/markdown";
import { signedUrlOf } from "../../files/signed-urls";
import { formatTime } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { VotePanel } from "../proposal/vote/vote-panel";
import { JumpToVoteButton } from "../proposal/vote-anchor";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

/** Up to this length, a phone reaches the ballot with one swipe. */
const MAX_SHORT_BODY = 300;

const SIGNED = { addressOf: signedUrlOf };
const OPEN = {};

export function LinkBallot({ id, grant: { voter, space } }: { id: string; grant: Schemas["BallotAccess"] }) {
  const loaded = useGet("/api/v1/proposals/{id}", { path: { id } });
  const end = loaded.data && text("ballot.until", { end: formatTime(new Date(loaded.data.endsAt)) });
  return (
    <Page title={loaded.data?.title ?? text("opening")} above={<bdi>{space.name}</bdi>} lead={end} narrow>
      <Await of={loaded} fallback={<Skeleton rows={3} lines={3} />}>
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
            {proposal.body.length > MAX_SHORT_BODY && <JumpToVoteButton />}
            <FileAccessContext.Provider value={space.visibility === "PRIVATE" ? SIGNED : OPEN}>
              <Markdown>{bodyToShow(proposal)}</Markdown>
              <div id="vote" tabIndex={-1}>
                <VotePanel proposal={proposal} voter={{ id: voter.id, space }} />
              </div>
            </FileAccessContext.Provider>
            <p>
              <a href="/">{text("ballot.more")}</a>
            </p>
          </div>
        )}
      </Await>
    </Page>
  );
}
