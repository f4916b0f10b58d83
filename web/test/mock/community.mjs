// The mock's memberships, invitations and settings of spaces, with the helpers that its routes share.
import { idOf } from "./data.mjs";
import { ApiError, created, signedIn } from "./server.mjs";

const DAY = 86_400;

/** What `GET /space-templates` answers; the sentences are left out, because the app writes its own. */
export const TEMPLATES = [
  ["ASSOCIATION", "Association", "A club or society whose members have one vote each.", "REQUEST", "TURNOUT", 20, 7, 1],
  ["COOPERATIVE", "Cooperative", "A company or house that belongs to its members.", "INVITATION", "TURNOUT", 25, 14, 1],
  ["COMPANY_BOARD", "Company board", "A few people who decide in person and soon.", "INVITATION", "TURNOUT", 50, 3, 0],
  ["TOKEN_COMMUNITY", "Token community", "A large community.", "OPEN", "CAST", 4, 5, 8],
  ["NEIGHBOURHOOD_BUDGET", "Neighbourhood budget", "Neighbours who share money.", "REQUEST", "TURNOUT", 5, 21, 0],
].map(([id, name, summary, joining, base, percent, days, depth]) => ({
  id,
  name,
  summary,
  joining,
  durationSeconds: days * DAY,
  defaultRules: {
    quorum: { base, comparison: "GE", numerator: String(percent), denominator: "100" },
    delegation: { depth: String(depth) },
  },
  choices: [],
}));

export const TOKEN = {
  chainId: 1,
  chainName: "Ethereum",
  contract: `0x${"c".repeat(40)}`,
  name: "Oar Token",
  symbol: "OAR",
  decimals: 18,
  totalSupply: `${10n ** 27n}`,
  weightDecimals: 2,
  delegates: true,
  state: "READY",
  progress: { fromBlock: 1000, scannedBlock: 5000, finalBlock: 5000 },
  holders: 1200,
  block: null,
  problem: null,
};

/** Lets a space take its weights from `TOKEN`. */
export function giveToken(data, space) {
  const { chainId, contract, weightDecimals, symbol } = TOKEN;
  Object.assign(space, {
    token: { chainId, contract },
    weightDecimals,
    weightUnit: symbol,
    joining: "OPEN",
    joinWithoutWeight: true,
    ballotLinks: false,
  });
  const settings = data.settings.get(space.id).at(-1);
  settings.defaultRules = { quorum: settings.defaultRules.quorum };
  settings.token = {
    chainId: "1",
    contract,
    decimals: "18",
    weightDecimals: "2",
    minimum: "0",
    excluded: [],
    delegation: "TOKEN",
    leadSeconds: "1800",
  };
}

/** The settings of a space that was founded from a template. */
export function settingsFrom({ durationSeconds, defaultRules }, timeZone) {
  return {
    proposing: { role: "MEMBER", actionsRole: "OWNER", threshold: "0" },
    signOffs: { count: 0, role: "MEMBER" },
    timelock: { challengeSeconds: 0, minDelaySeconds: 0, graceSeconds: 14 * DAY, vetoRoles: ["GUARDIAN"] },
    defaultRules,
    onlyByProposal: false,
    voting: { durationSeconds, timeZone },
  };
}

/** What the spaces have changed since. Some forbid something, which pages must explain. */
const CHANGED = {
  harbour: {
    timelock: { challengeSeconds: 2 * DAY, minDelaySeconds: DAY, graceSeconds: 14 * DAY, vetoRoles: ["GUARDIAN"] },
  },
  lindenhof: { proposing: { role: "AUTHOR", threshold: "0" }, signOffs: { count: 2, role: "MEMBER" } },
  "jasmine-street": { proposing: { role: "MEMBER", threshold: "0", openPerAuthor: 1 } },
  openmaps: { proposing: { role: "MEMBER", threshold: "100" } },
};

/** Everyone else is a plain member. */
const ROLES = {
  harbour: { ada: "OWNER", grace: "ADMIN", tomas: "MODERATOR", mei: "GUARDIAN", jonas: "AUTHOR" },
  bakery: { mei: "OWNER" },
};
const BAKERS = ["mei", "amina", "lucia", "noah"];
const WITHOUT_SPACE = ["newcomer", "salma", "bjorn"];

/**
 * @typedef {{ userId: string, role: string, weight: string, joinedAt: string }} Member
 * @typedef {Record<string, unknown> & { id: string, spaceId: string, kind: string, userId?: string }} Invitation
 */

export function createCommunity({ people, spaces, at }) {
  /** @type {Map<string, Member[]>} By the id of the space. */
  const members = new Map();
  /** By the id of the space: all versions, the newest last. */
  const settings = new Map();
  for (const { id, slug, timeZone } of spaces) {
    const belongs = ({ handle }) => (slug === "bakery" ? BAKERS : people.map((one) => one.handle)).includes(handle);
    members.set(
      id,
      people
        .filter((one) => belongs(one) && !WITHOUT_SPACE.includes(one.handle))
        .map(({ id: userId, handle, weight }, i) => ({
          userId,
          role: ROLES[slug]?.[handle] ?? "MEMBER",
          weight,
          joinedAt: at(-900 - i * 30),
        })),
    );
    const now = { ...settingsFrom(TEMPLATES[1], timeZone), ...CHANGED[slug] };
    settings.set(id, [settingsFrom(TEMPLATES[0], "UTC"), now]);
  }
  return {
    members,
    settings,
    delegations: delegationsOf(at),
    invitations: invitationsOf(at),
    /** Who asks to join. */
    requests: [
      ["salma", "أسكن في الطابق الثالث، وأودّ أن أساعد في الحديقة."],
      ["bjorn", "My boat has been lying at the south quay since spring. I would love to help with the crane."],
      ["newcomer", ""],
    ].map(([handle, message], i) => ({
      spaceId: idOf("harbour"),
      userId: idOf(handle),
      message,
      askedAt: at(-60 + i * 20),
    })),
    /** @type {{ spaceId: string, userId: string, reason: string, bannedBy: string, bannedAt: string }[]} */
    bans: [],
  };
}

function delegationsOf(at) {
  const give = (from, to, scope, basisPoints = 10_000) => ({
    spaceId: idOf("harbour"),
    delegatorId: idOf(from),
    scope,
    delegates: [].concat(to).map((handle) => ({ delegateId: idOf(handle), basisPoints })),
    since: at(-700),
  });
  return [
    give("ada", "mei", { kind: "TOPIC", topic: "budget" }),
    ...["noah", "priya", "elif", "omar"].map((handle) => give(handle, "ada", { kind: "SPACE" })),
    ...["henrik", "chloe", "oscar"].map((handle) => give(handle, "grace", { kind: "SPACE" })),
    give("ines", "friederike", { kind: "SPACE" }),
    give("yusuf", ["layla", "mei"], { kind: "SPACE" }, 5000),
  ];
}

/** An invitation that waits for an answer. `more` says whom it is for. */
export function invitation(name, at, more) {
  return {
    id: idOf(`invitation ${name}`),
    spaceId: idOf("harbour"),
    role: "MEMBER",
    message: "",
    state: "PENDING",
    uses: 0,
    invitedBy: idOf("ada"),
    createdAt: at(-30),
    sentAt: at(-30),
    expiresAt: at(690),
    ...more,
  };
}

/** @returns {Invitation[]} */
function invitationsOf(at) {
  const address = (email, more = {}) => invitation(email, at, { kind: "ADDRESS", email, ...more });
  const bakery = {
    spaceId: idOf("bakery"),
    invitedBy: idOf("mei"),
    message: "You bake better than all of us. Come and decide with us!",
  };
  return [
    invitation("link", at, { kind: "LINK", token: "q7Yw2mZk", uses: 14 }),
    address("marta.silva@example.org", { role: "AUTHOR", weight: "5" }),
    address("the-treasurer-of-the-sailing-association-of-the-northern-coast@sailing.example.org"),
    address("old@example.org", { state: "EXPIRED", expiresAt: at(-3) }),
    invitation("ada", at, { kind: "ACCOUNT", userId: idOf("ada"), ...bakery }),
    invitation("bakery", at, { kind: "LINK", token: "bakery", ...bakery }),
  ];
}

/** What somebody is in a space; undefined for those who do not belong to it. */
export function memberOf(data, spaceId, userId) {
  return data.members.get(spaceId)?.find((one) => one.userId === userId);
}

/** The space that the path names, if the person may see it. */
export function spaceOf(data, { params, me }) {
  const name = params.idOrSlug ?? params.spaceId;
  const space = data.spaces.find(({ id, slug }) => id === name || slug === name);
  if (space === undefined || (space.visibility === "PRIVATE" && !memberOf(data, space.id, me?.id))) {
    throw new ApiError(404, "not-found");
  }
  return space;
}

/** The same for what only those may do who run the space. */
export function managedSpaceOf(data, asked) {
  const { id: userId } = signedIn(asked);
  const space = spaceOf(data, asked);
  if (!["OWNER", "ADMIN"].includes(memberOf(data, space.id, userId)?.role)) {
    throw new ApiError(403, "forbidden");
  }
  return space;
}

/** Adds somebody to a space. They no longer wait for anything there. Answers 200 if they were a member already. */
export function join(data, spaceId, userId, { role = "MEMBER", weight = "1" } = {}) {
  const before = memberOf(data, spaceId, userId);
  const member = before ?? { userId, role, weight, joinedAt: data.at(0) };
  data.members.set(spaceId, [...others(data.members.get(spaceId), userId), member]);
  data.requests = data.requests.filter((one) => one.spaceId !== spaceId || one.userId !== userId);
  return before ? withPersonName(data, member) : created(withPersonName(data, member));
}

export function leave(data, spaceId, userId) {
  data.members.set(spaceId, others(data.members.get(spaceId), userId));
}

const others = (members = [], userId) => members.filter((one) => one.userId !== userId);

/** Something about a person, with their name. */
export function withPersonName(data, { spaceId, ...about }) {
  const { handle, displayName, avatar } = data.people.find(({ id }) => id === about.userId);
  return { ...about, handle, displayName, avatar };
}

/** The one that fits, or 404. */
export function findOr404(list, fits) {
  const found = list.find(fits);
  if (found === undefined) {
    throw new ApiError(404, "not-found");
  }
  return found;
}

/** A name without case and accents, to search in it as the platform does. */
export const foldName = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
