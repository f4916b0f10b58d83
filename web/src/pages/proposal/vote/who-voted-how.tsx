import type { Schemas } from "../../../api/types";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Disclosure } from "../../../components/page/disclosure";
import { messages } from "../../../i18n/messages";
import { useVoter } from "./voter-context";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

const PublicBallots = lazy(() => import("./public-ballots"), [], <Skeleton />);

/** A disclosure that loads the public ballots when it is opened. The token of a link cannot read them. */
export function WhoVotedHow({ proposal }: { proposal: Schemas["Proposal"] }) {
  return useVoter().hasOnlyLink ? null : (
    <Disclosure title={text(proposal.rules?.secret ? "secret.who" : "all-votes")}>
      {() => <PublicBallots proposal={proposal} />}
    </Disclosure>
  );
}
