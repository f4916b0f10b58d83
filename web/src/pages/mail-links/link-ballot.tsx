// Shows a proposal with its ballot or result to a user who has opened a personal voting link.

import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { FileAccessContext } from "../../components/file/file-access";
import { Await } from "../../components/loading/await";
import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";
import { Page } from "../../components/page/page";
import { signedUrlOf } from "../../files/signed-url-of";
import { formatTime } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { voteKindOf } from "../proposal/kind/vote-kinds";
import { ProposalText } from "../proposal/proposal-text";
import { VotePanel } from "../proposal/vote/vote-panel";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

const LinkResult = lazy(() => import("./link-result"), ["ballot", "result"], <Skeleton />);

const PRIVATE_FILE_ACCESS = { addressOf: signedUrlOf };
const PUBLIC_FILE_ACCESS = {};

interface Props {
  id: string;
  grant: Schemas["BallotAccess"];
}

export function LinkBallot({ id, grant: { voter, space, resultOnly } }: Props) {
  const loaded = useGet("/api/v1/proposals/{id}", { path: { id } });

  return (
    <Page title={loaded.data?.title ?? text("opening")} above={<bdi>{space.name}</bdi>} narrow>
      <Await of={loaded} fallback={<Skeleton rows={3} lines={3} />}>
        {(proposal) => (
          <div class="stack">
            <FileAccessContext.Provider
              value={space.visibility === "PRIVATE" ? PRIVATE_FILE_ACCESS : PUBLIC_FILE_ACCESS}
            >
              {resultOnly ? (
                <LinkResult proposal={proposal} />
              ) : (
                <p class="small">
                  <strong>{text.with("ballot.of", { name: <bdi>{voter.displayName}</bdi> })}</strong>{" "}
                  <a href={`/p/${id}#vote`}>{text("ballot.not-me")}</a>
                  <br />
                  {text("ballot.until", { end: formatTime(new Date(proposal.endsAt)) })}
                </p>
              )}
              <ProposalText proposal={proposal} />
              {!resultOnly && (
                <div id="vote" tabIndex={-1}>
                  <VotePanel proposal={proposal} kind={voteKindOf(proposal)} voter={{ id: voter.id, space }} />
                </div>
              )}
            </FileAccessContext.Provider>
            <p>
              <a href={`/p/${id}`}>{text("ballot.more")}</a>
            </p>
          </div>
        )}
      </Await>
    </Page>
  );
}
