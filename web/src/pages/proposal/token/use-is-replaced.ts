import { useEffect, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { isSealed } from "../vote/ballot-spec";
import type { CastBallot } from "../vote/cast/send-ballot";

/**
 * Whether the voter has replaced the ballot that this device has saved, by voting on another device. The server names
 * the revision to sign next, which is then more than one ahead. Always false while the ballots are hidden.
 */
export function useIsReplaced(proposal: Schemas["Proposal"], voter: string | null, saved: CastBallot | null): boolean {
  const [replaced, setReplaced] = useState<CastBallot>();
  const id = isSealed(proposal) ? null : proposal.id;
  useEffect(() => {
    if (id && voter && saved) {
      api
        .post("/api/v1/proposals/{id}/ballot/typed-data", { path: { id }, body: { voter, choice: saved.choice } })
        .then(
          ({ data }) => data.typedData.message.revision > saved.receipt.revision + 1 && setReplaced(saved),
          // If the request fails, the saved ballot is treated as current.
          () => {},
        );
    }
  }, [id, voter, saved]);
  return replaced === saved;
}
