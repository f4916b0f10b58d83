import type { Schemas } from "../../api/types";
import { later } from "../../parts/loading/later";
import { Skeleton } from "../../parts/loading/skeleton";
import { Fold } from "../../parts/page/fold";
import { words } from "../../words/words";
import { useVoter } from "./voter";

const text = words<typeof import("../../words/vote.en.json")>("vote");

const Ballots = later(() => import("./ballots"), [], <Skeleton />);

/** The list of ballots, loaded when it is opened. The token of a link cannot read it. */
export function WhoVotedHow({ proposal }: { proposal: Schemas["Proposal"] }) {
  return useVoter().hasOnlyLink ? null : <Fold title={text("all-votes")}>{() => <Ballots proposal={proposal} />}</Fold>;
}
