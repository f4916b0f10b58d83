// Loads, for the minutes, who voted and who was represented. It uses only data that the user may see, and no choices.

import { loadAllPages } from "../../api/all-pages";
import { api } from "../../api/client";
import type { Schemas } from "../../api/types";

/** Larger votes are not listed by name. */
const MAX_VOTERS = 5000;
const NAMES_PER_REQUEST = 50;

export interface Participant {
  /** Null if the account is closed. */
  name: string | null;
  /** The part of the person's own weight that was cast. */
  weight: bigint;
  /** The names of the proxy holders who cast that weight; empty if the person voted themselves. */
  proxies: (string | null)[];
}

type Ballot = Pick<Schemas["PublicBallot"], "voterId" | "weight">;

const pageAt = (cursor: string | undefined) => ({ limit: 100, cursor });

/** Returns null if there are too many voters. Adds to the cache `names`, which several votes can share. */
export async function loadParticipants(
  id: string,
  voters: number,
  names: Map<string, string>,
): Promise<Participant[] | null> {
  if (voters > MAX_VOTERS) {
    return null;
  }
  const [ballots, electorate] = await Promise.all([
    loadAllPages((cursor) => api.get("/api/v1/proposals/{id}/ballots", { path: { id }, query: pageAt(cursor) })),
    loadAllPages((cursor) =>
      api.get("/api/v1/proposals/{id}/electorate/voters", { path: { id }, query: pageAt(cursor) }),
    ),
  ]);
  for (const { userId, address } of electorate) {
    if (address) {
      names.set(userId, address);
    }
  }
  const flows: Schemas["Flow"][] = [];
  for (const { userId } of electorate.filter(({ receivedWeight }) => receivedWeight !== "0")) {
    flows.push(
      ...(await loadAllPages((cursor) =>
        api.get("/api/v1/proposals/{id}/electorate/{userId}/received", { path: { id, userId }, query: pageAt(cursor) }),
      )),
    );
  }
  await loadNames([...ballots.map(({ voterId }) => voterId), ...flows.map(({ ownerId }) => ownerId)], names);
  return participantsOf(ballots, flows, names);
}

export function participantsOf(
  ballots: readonly Ballot[],
  flows: readonly Schemas["Flow"][],
  names: ReadonlyMap<string, string>,
): Participant[] {
  const person = (id: string, weight: bigint): Participant => ({ name: names.get(id) ?? null, weight, proxies: [] });
  const voted = new Map(ballots.map(({ voterId, weight }) => [voterId, person(voterId, BigInt(weight))]));
  const represented = new Map<string, Participant>();
  for (const { ownerId, amount, path, overriddenBy } of flows) {
    const proxy = voted.get(overriddenBy ?? path.at(-1)?.delegateId ?? "");
    if (proxy && !voted.has(ownerId)) {
      const owner = represented.get(ownerId) ?? person(ownerId, 0n);
      proxy.weight -= BigInt(amount);
      owner.weight += BigInt(amount);
      owner.proxies = [...new Set([...owner.proxies, proxy.name])];
      represented.set(ownerId, owner);
    }
  }
  return [...voted.values(), ...represented.values()];
}

/** Adds missing names to `names`. Unlike the pages' lookups it throws on failure: minutes must not omit a name. */
export async function loadNames(ids: readonly string[], names: Map<string, string>): Promise<void> {
  const missing = [...new Set(ids)].filter((id) => !names.has(id));
  while (missing.length > 0) {
    const { data } = await api.get("/api/v1/users", { query: { id: missing.splice(0, NAMES_PER_REQUEST) } });
    for (const { id, displayName } of data.items) {
      names.set(id, displayName);
    }
  }
}
