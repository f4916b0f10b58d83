// Mock routes for the operators of the platform. Ada is one of them.
import { memberOf } from "../community.mjs";
import { idOf } from "../data.mjs";
import { ApiError, created, pageOf, signedIn } from "../server.mjs";
import { platformSpaceView } from "../views.mjs";

const ROOT = "/api/v1/operator";

export default (data) => {
  const entry = (name, kind, hours, more) => ({
    id: idOf(name),
    kind,
    actorId: idOf("ada"),
    userId: null,
    spaceId: null,
    reason: null,
    details: {},
    recordedAt: data.at(hours),
    ...more,
  });
  data.operators = [
    ["ada", true, null],
    ["priya", false, "ada"],
  ].map(([handle, byConfiguration, by]) => ({
    userId: idOf(handle),
    handle,
    displayName: data.people.find((one) => one.handle === handle).displayName,
    byConfiguration,
    appointedBy: by && idOf(by),
    appointedAt: by && data.at(-800),
  }));
  data.suspensions = new Map([
    [
      idOf("diego"),
      { reason: "Sells watches in every discussion.", suspendedBy: idOf("ada"), suspendedAt: data.at(-9) },
    ],
  ]);
  data.limits = { version: 1, members: null, openProposals: 20, invitationsPerDay: null };
  const log = [
    entry("a", "ACCOUNT_SUSPENDED", -9, { userId: idOf("diego"), reason: "Sells watches in every discussion." }),
    entry("b", "ROLE_CHANGED", -30, {
      userId: idOf("tomas"),
      spaceId: idOf("harbour"),
      details: { before: "MEMBER", after: "MODERATOR" },
    }),
    entry("c", "LIMITS_CHANGED", -55, {
      spaceId: idOf("openmaps"),
      details: { members: "default -> 500", openProposals: "20 -> 40" },
    }),
    entry("d", "OPERATOR_APPOINTED", -800, { userId: idOf("priya") }),
    entry("e", "ACCOUNT_RESTORED", -900, { actorId: null, userId: idOf("wren") }),
  ];
  const operating = (asked) => {
    const me = signedIn(asked);
    if (!data.operators.some(({ userId }) => userId === me.id)) {
      throw new ApiError(403, "forbidden");
    }
    return me;
  };
  const accountOf = ({ id, handle, displayName, avatar, createdAt, wallet }) => ({
    id,
    handle,
    displayName,
    avatar,
    emailConfirmed: handle !== "newcomer",
    status: data.suspensions.has(id) ? "SUSPENDED" : "ACTIVE",
    createdAt,
    spaces: data.spaces.filter((space) => memberOf(data, space.id, id)).length,
    suspension: data.suspensions.get(id) ?? null,
    wallet,
  });
  const account = ({ userId }) => accountOf(data.people.find(({ id }) => id === userId));
  const spaceOf = (space) =>
    platformSpaceView({
      members: data.members.get(space.id).length,
      closedAt: null,
      placement: "BY_SIZE",
      official: false,
      ...space,
    });
  const space = ({ spaceId }) => data.spaces.find(({ id }) => id === spaceId);
  const limits = ({ spaceId }, response) => {
    const { version, ...own } = data.limits;
    response.setHeader("ETag", `"${version}"`);
    return {
      spaceId,
      ...own,
      defaults: { members: 10_000_000, openProposals: 100_000, invitationsPerDay: 1_000_000 },
    };
  };

  return {
    [`GET ${ROOT}/operators`]: (asked) => operating(asked) && { items: data.operators },
    [`PUT ${ROOT}/operators/{userId}`]: (asked) => {
      const { id: appointedBy } = operating(asked);
      const { id: userId, handle, displayName } = account(asked.params);
      data.operators.push({
        userId,
        handle,
        displayName,
        byConfiguration: false,
        appointedBy,
        appointedAt: data.at(0),
      });
      return created(data.operators.at(-1));
    },
    [`DELETE ${ROOT}/operators/{userId}`]: (asked) => {
      operating(asked);
      data.operators = data.operators.filter(({ userId }) => userId !== asked.params.userId);
    },
    [`GET ${ROOT}/accounts`]: (asked) => {
      operating(asked);
      const wanted = [...asked.query].filter(([name]) => ["id", "handle", "email", "wallet", "status"].includes(name));
      const found = data.people.filter((one) =>
        wanted.every(
          ([name, value]) => ({ ...one, status: accountOf(one).status, wallet: one.wallet?.address })[name] === value,
        ),
      );
      return pageOf(found.map(accountOf), asked.query);
    },
    [`PUT ${ROOT}/accounts/{userId}/suspension`]: (asked) => {
      const { id: suspendedBy } = operating(asked);
      if (data.operators.some(({ userId }) => userId === asked.params.userId)) {
        throw new ApiError(409, "user-is-operator");
      }
      const { reason } = asked.body;
      data.suspensions.set(asked.params.userId, { reason, suspendedBy, suspendedAt: data.at(0) });
      return account(asked.params);
    },
    [`DELETE ${ROOT}/accounts/{userId}/suspension`]: (asked) => {
      operating(asked);
      data.suspensions.delete(asked.params.userId);
      return account(asked.params);
    },
    [`GET ${ROOT}/spaces`]: (asked) => {
      operating(asked);
      const [q, closed] = [asked.query.get("q")?.toLowerCase() ?? "", asked.query.get("closed")];
      const found = data.spaces.filter(
        (one) => one.name.toLowerCase().includes(q) && (closed === null || String(one.closed) === closed),
      );
      return pageOf(found.map(spaceOf), asked.query);
    },
    [`GET ${ROOT}/spaces/{spaceId}`]: (asked) => operating(asked) && spaceOf(space(asked.params)),
    [`PUT ${ROOT}/spaces/{spaceId}/closure`]: (asked) => {
      operating(asked);
      return spaceOf(
        Object.assign(space(asked.params), { closed: true, closedReason: asked.body.reason, closedAt: data.at(0) }),
      );
    },
    [`DELETE ${ROOT}/spaces/{spaceId}/closure`]: (asked) => {
      operating(asked);
      return spaceOf(Object.assign(space(asked.params), { closed: false, closedReason: null, closedAt: null }));
    },
    [`GET ${ROOT}/spaces/{spaceId}/limits`]: (asked) => operating(asked) && limits(asked.params, asked.response),
    [`PUT ${ROOT}/spaces/{spaceId}/limits`]: (asked) => {
      operating(asked);
      const none = { members: null, openProposals: null, invitationsPerDay: null };
      data.limits = { version: data.limits.version + 1, ...none, ...asked.body };
      return limits(asked.params, asked.response);
    },
    [`PUT ${ROOT}/spaces/{spaceId}/listing`]: (asked) =>
      operating(asked) && spaceOf(Object.assign(space(asked.params), asked.body)),
    [`GET ${ROOT}/overview`]: (asked) =>
      operating(asked) && {
        activeAccounts: data.people.length - data.suspensions.size,
        suspendedAccounts: data.suspensions.size,
        spaces: data.spaces.length,
        publicSpaces: data.spaces.filter(({ visibility }) => visibility === "PUBLIC").length,
        chains: [{ id: 1, name: "Ethereum", latestBlockAt: data.at(0) }],
      },
    [`GET ${ROOT}/mail`]: (asked) => operating(asked) && { waiting: 3, oldestAt: data.at(-1), paused: true },
    [`GET ${ROOT}/audit-log`]: (asked) => {
      operating(asked);
      const wanted = [...asked.query].filter(([name]) => ["kind", "userId", "spaceId", "actorId"].includes(name));
      return pageOf(
        log.filter((one) => wanted.every(([name, value]) => one[name] === value)),
        asked.query,
      );
    },
  };
};
