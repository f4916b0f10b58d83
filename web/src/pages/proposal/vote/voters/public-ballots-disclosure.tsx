import type { ComponentChildren } from "preact";
import { lazy } from "../../../../components/loading/lazy";
import { Skeleton } from "../../../../components/loading/skeleton";
import { Disclosure } from "../../../../components/page/disclosure";
import { messages } from "../../../../i18n/messages";
import type { VoteProps } from "../../kind/vote-kind";
import { useVoter } from "../voter-context";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");

const PublicBallots = lazy(() => import("./public-ballots"), [], <Skeleton />);

/** A disclosure that loads the public ballots when it is opened. A voting link gives no access to them. */
export function PublicBallotsDisclosure({ proposal, kind, children }: VoteProps & { children?: ComponentChildren }) {
  return useVoter().hasOnlyLink ? null : (
    <Disclosure title={text(proposal.rules?.secret ? "secret.who" : "all-votes")}>
      {() => (
        <>
          <PublicBallots proposal={proposal} kind={kind} />
          {children}
        </>
      )}
    </Disclosure>
  );
}
