// Mock routes for delegations and voting power.
import { isAddress } from "viem/utils";
import { memberOf, spaceOf } from "../community.mjs";
import { ApiError, pageOf, signedIn } from "../server.mjs";
import { walletIdOf } from "./wallet-account.mjs";

const SPACE = "/api/v1/spaces/{idOrSlug}";
const WHOLE = 10_000n;

export default (data) => {
  const weightOf = (spaceId, userId) => memberOf(data, spaceId, userId)?.weight ?? "0";
  const amount = (spaceId, userId, basisPoints) =>
    String((BigInt(weightOf(spaceId, userId)) * BigInt(basisPoints)) / WHOLE);
  const given = (spaceId, me) => ({
    spaceId,
    delegatorId: me.id,
    items: data.delegations
      .filter((set) => set.spaceId === spaceId && set.delegatorId === me.id)
      .map(({ scope, delegates, since, expiresAt }) => ({
        scope,
        since,
        expiresAt,
        delegates: delegates.map((part) => ({ ...part, amount: amount(spaceId, me.id, part.basisPoints) })),
      })),
  });
  const received = (spaceId, userId) =>
    data.delegations
      .filter((set) => set.spaceId === spaceId)
      .flatMap(({ delegatorId, scope, since, delegates }) =>
        delegates
          .filter(({ delegateId }) => delegateId === userId)
          .map(({ basisPoints }) => ({
            userId: delegatorId,
            scope,
            basisPoints,
            since,
            amount: scope.kind === "SPACE" ? amount(spaceId, delegatorId, basisPoints) : "0",
          })),
      );
  const sum = (edges) => String(edges.reduce((all, edge) => all + BigInt(edge.amount), 0n));
  /** The holders of every token space: `{ address, weight, delegate }`. */
  data.delegatingHolders = [];
  const ofMembers = ({ id }) =>
    data.people.map((one) => ({ userId: one.id, edges: received(id, one.id).filter((edge) => edge.amount !== "0") }));
  const ofHolders = ({ token }) =>
    [
      ...Map.groupBy(
        data.delegatingHolders.filter(({ delegate }) => delegate),
        ({ delegate }) => delegate,
      ),
    ].map(([address, holders]) => ({
      userId: walletIdOf(token.chainId, address),
      address,
      edges: holders.map(({ weight }) => ({ amount: weight })),
    }));
  const profileOf = ({ userId, address, received }) => ({
    weight: String(
      BigInt(received) + BigInt(data.delegatingHolders.find((one) => one.address === address)?.weight ?? 0),
    ),
    statement: data.people.find(({ id }) => id === userId)?.statement,
  });
  const ranking = (space) =>
    (space.token ? ofHolders(space) : ofMembers(space))
      .filter(({ edges }) => edges.length > 0)
      .map(({ edges, ...who }) => ({ ...who, delegators: edges.length, received: sum(edges) }))
      .map((one) => (space.token ? { ...one, ...profileOf(one) } : one))
      .sort((a, b) => Number(b.received) - Number(a.received));
  return {
    [`GET ${SPACE}/delegates`]: (asked) => ({ items: pageOf(ranking(spaceOf(data, asked)), asked.query).items }),
    [`GET ${SPACE}/delegates/{userId}`]: (asked) => {
      const { userId } = asked.params;
      return (
        ranking(spaceOf(data, asked)).find((one) => one.userId === userId) ?? { userId, delegators: 0, received: "0" }
      );
    },
    [`GET ${SPACE}/holders/{address}`]: (asked) => {
      const { token } = spaceOf(data, asked);
      if (!token) {
        throw new ApiError(404, "not-found");
      }
      if (!isAddress(asked.params.address)) {
        throw new ApiError(400, "malformed-request");
      }
      const address = asked.params.address.toLowerCase();
      const block = { number: 100, hash: `0x${"b".repeat(64)}`, time: data.at(-3) };
      const listed = data.delegatingHolders.find((one) => one.address === address);
      return {
        address,
        userId: walletIdOf(token.chainId, address),
        weight: "0",
        balance: "0",
        delegate: null,
        block,
        ...listed,
      };
    },
    [`GET ${SPACE}/delegations`]: (asked) => given(spaceOf(data, asked).id, signedIn(asked)),
    [`PUT ${SPACE}/delegations`]: (asked) => {
      const me = signedIn(asked);
      const { id } = spaceOf(data, asked);
      const { scope, delegates, expiresAt } = asked.body;
      if (weightOf(id, me.id) === "0") {
        throw new ApiError(403, "forbidden");
      }
      const isSame = (set) =>
        set.spaceId === id && set.delegatorId === me.id && JSON.stringify(set.scope) === JSON.stringify(scope);
      data.delegations = data.delegations.filter((set) => !isSame(set));
      if (delegates.length > 0) {
        data.delegations.push({ spaceId: id, delegatorId: me.id, scope, delegates, expiresAt, since: data.at(0) });
      }
      return given(id, me);
    },
    [`GET ${SPACE}/power/{userId}`]: (asked) => {
      const { id } = spaceOf(data, asked);
      const { userId } = asked.params;
      const weight = weightOf(id, userId);
      const from = received(id, userId);
      return {
        spaceId: id,
        userId,
        at: data.at(0),
        weight,
        sources: [{ source: "SET", weight, since: data.at(-800), setBy: userId }],
        delegated: { received: sum(from), retained: weight, givenTo: [], receivedFrom: from },
      };
    },
  };
};
