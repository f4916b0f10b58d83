import { useEffect, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { isSealed } from "../vote/ballot-spec";
import type { CastBallot } from "../vote/cast/send-ballot";

/** Detects by revision numbers that another device has replaced this ballot. Hidden ballots cannot be checked. */
export function useIsReplaced(proposal: Schemas["Proposal"], voter: string | null, kept: CastBallot | null): boolean {
  const [replaced, setReplaced] = useState<CastBallot>();
  const id = isSealed(proposal) ? null : proposal.id;
  useEffect(() => {
    if (id && voter && kept) {
      api.post("/api/v1/proposals/{id}/ballot/typed-data", { path: { id }, body: { voter, choice: kept.choice } }).then(
        ({ data }) => data.typedData.message.revision > kept.receipt.revision + 1 && setReplaced(kept),
        // Without an answer, the kept ballot is the newest that is known.
        () => {},
      );
    }
  }, [id, voter, kept]);
  return replaced === kept;
}
