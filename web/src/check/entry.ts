import type { Schemas } from "../api/types";
import { canonical } from "./canonical";
import { toHex } from "./hash";
import { leafHash, rootOf } from "./merkle";

/** The leaf of a voter in the electorate: who, with what weight of their own and of others. An invitee was frozen under an id of its own. */
export async function leafOf({
  userId,
  inviteeId,
  ownWeight,
  receivedWeight,
  sourcesRoot,
}: Schemas["VoterView"]): Promise<string> {
  const entry = {
    voterId: inviteeId ?? userId,
    ownWeight,
    receivedWeight,
    ...(sourcesRoot !== null && { sourcesRoot }),
  };
  return toHex(await leafHash(canonical(entry)));
}

/** The root over all weight that a voter received, in the order of its numbers. */
export async function sourcesOf(flows: readonly Schemas["Flow"][]): Promise<string | null> {
  const sorted = [...flows].sort((one, other) => one.number - other.number);
  const leaves = await Promise.all(
    sorted.map(({ ownerId, amount, path }) => leafHash(canonical({ ownerId, amount, path }))),
  );
  return leaves.length === 0 ? null : rootOf(leaves);
}
