import "../../chunks/ballot";
import { useGet } from "../../../api/queries";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { StoredBallot } from "./stored-ballot";

/** Loads and shows the user's stored ballot and its receipt, given only the proposal's id. */
export default function BallotReceipt({ id }: { id: string }) {
  const proposal = useGet("/api/v1/proposals/{id}", { path: { id } });
  const ballot = useGet("/api/v1/proposals/{id}/ballot", { path: { id } });
  const placeholder = <Skeleton rows={1} lines={3} />;
  return (
    <Await of={proposal} fallback={placeholder}>
      {(vote) => (
        <Await of={ballot} fallback={placeholder}>
          {(mine) => <StoredBallot proposal={vote} ballot={mine} />}
        </Await>
      )}
    </Await>
  );
}
