// Mock routes for finding, creating and changing spaces and their settings.

import { withRepresentedQuorum } from "../app-code.mjs";
import {
  foldName,
  giveToken,
  join,
  leave,
  managedSpaceOf,
  memberOf,
  settingsFrom,
  spaceOf,
  TEMPLATES,
} from "../community.mjs";
import { idOf } from "../data.mjs";
import { rescale } from "../rescale-weights.mjs";
import { ApiError, created, pageOf, signedIn } from "../server.mjs";
import { spaceView } from "../views.mjs";

const SPACE = "/api/v1/spaces/{idOrSlug}";

export default (data) => {
  const settingsOf = ({ id }, version) => {
    const all = data.settings.get(id);
    const number = version === null ? all.length - 1 : Number(version);
    const isFirst = number === 0;
    return {
      spaceId: id,
      version: number,
      sha256: "0".repeat(64),
      settings: all[number],
      setBy: isFirst ? null : idOf("ada"),
      proposalId: null,
      setAt: isFirst ? null : data.at(-2000),
    };
  };
  const levelOf = ({ placement }) => ["FEATURED", "ORGANISATION"].indexOf(placement) + 1;
  const ranked = (spaces) =>
    spaces
      .map((one) => ({ ...one, members: data.members.get(one.id)?.length ?? 0 }))
      .sort((a, b) => levelOf(b) - levelOf(a) || b.members - a.members)
      .map(spaceView);
  const tagOf = ({ id }) => `"${data.settings.get(id).length}"`;
  return {
    "GET /api/v1/space-templates": () => ({
      items: TEMPLATES.map((one) => ({ ...one, offered: one.id !== "TOKEN_COMMUNITY" || Boolean(data.hasWallets) })),
    }),
    "GET /api/v1/spaces": ({ query }) => {
      const q = foldName(query.get("q") ?? "");
      const found = data.spaces.filter(({ name, visibility }) => visibility === "PUBLIC" && foldName(name).includes(q));
      const token = query.get("token")?.toLowerCase();
      const fitting = found.filter((one) => !token || one.token?.contract.toLowerCase() === token);
      return pageOf(query.get("ranked") ? ranked(fitting) : fitting.map(spaceView), query);
    },
    "GET /api/v1/showcase": () => {
      const level = Math.max(...data.spaces.map(levelOf));
      const shown = data.spaces.filter((one) => one.visibility === "PUBLIC" && !one.closed && levelOf(one) === level);
      return { spaces: ranked(shown).slice(0, 6), singleOrganisation: level === 2 };
    },
    "POST /api/v1/spaces": (asked) => {
      const me = signedIn(asked);
      const { template, timeZone, countRepresented, about = "", ...profile } = asked.body;
      if (data.spaces.some(({ slug }) => slug === profile.slug)) {
        throw new ApiError(409, "slug-taken");
      }
      const times = { createdAt: data.at(0), updatedAt: data.at(0) };
      const state = { status: "ACTIVE", closed: false, closedReason: null, logo: null, cover: null };
      const space = {
        id: idOf(profile.slug),
        about,
        visibility: "PUBLIC",
        joining: "OPEN",
        ballotLinks: true,
        ...profile,
        ...state,
        ...times,
      };
      const chosen = TEMPLATES.find(({ id }) => id === template);
      data.spaces.push(space);
      const defaultRules = countRepresented ? withRepresentedQuorum(chosen.defaultRules) : chosen.defaultRules;
      data.settings.set(space.id, [settingsFrom({ ...chosen, defaultRules }, timeZone)]);
      if (space.token) {
        giveToken(data, space);
      }
      join(data, space.id, me.id, { role: "OWNER" });
      return created(spaceView(space));
    },
    [`GET ${SPACE}`]: (asked) => spaceView(spaceOf(data, asked)),
    [`PATCH ${SPACE}`]: (asked) => {
      const space = managedSpaceOf(data, asked);
      rescale(data, space, asked.body.weightDecimals);
      Object.assign(space, asked.body);
      space.weightUnit ||= null;
      return spaceView(space);
    },
    [`GET ${SPACE}/overview`]: (asked) => {
      const space = spaceOf(data, asked);
      const member = memberOf(data, space.id, asked.me?.id);
      const membership = member ? { role: member.role, weight: member.weight, joinedAt: member.joinedAt } : null;
      const admins =
        space.token && data.members.get(space.id).filter(({ role }) => role === "OWNER" || role === "ADMIN");
      return {
        space: spaceView(space),
        settings: settingsOf(space, null),
        ...(admins && { admins: admins.map(({ userId }) => userId) }),
        membership,
      };
    },
    [`GET ${SPACE}/settings`]: (asked) => {
      const space = spaceOf(data, asked);
      asked.response.setHeader("ETag", tagOf(space));
      return settingsOf(space, asked.query.get("version"));
    },
    [`PUT ${SPACE}/settings`]: (asked) => {
      const space = managedSpaceOf(data, asked);
      if (asked.request.headers["if-match"] !== tagOf(space)) {
        throw new ApiError(412, "precondition-failed");
      }
      const wrong = asked.body.token?.excluded.findIndex((address) => address.length !== 42) ?? -1;
      if (wrong >= 0) {
        throw new ApiError(400, "malformed-request", {
          errors: [{ field: `settings.token.excluded[${wrong}]`, rule: "address", message: "No address." }],
        });
      }
      data.settings.get(space.id).push(asked.body);
      asked.response.setHeader("ETag", tagOf(space));
      return settingsOf(space, null);
    },
    "GET /api/v1/users/me/spaces": (asked) => {
      const { id } = signedIn(asked);
      const mine = data.spaces.flatMap((space) => {
        const member = memberOf(data, space.id, id);
        return member
          ? { space: spaceView(space), role: member.role, weight: member.weight, joinedAt: member.joinedAt }
          : [];
      });
      return pageOf(mine, asked.query);
    },
    [`POST ${SPACE}/join`]: (asked) => {
      const me = signedIn(asked);
      const { id, joining, joinWithoutWeight } = spaceOf(data, asked);
      if (joining !== "OPEN") {
        throw new ApiError(409, joining === "REQUEST" ? "joining-by-request" : "joining-by-invitation");
      }
      return join(data, id, me.id, { weight: joinWithoutWeight ? "0" : "1" });
    },
    [`POST ${SPACE}/leave`]: (asked) => {
      const me = signedIn(asked);
      const { id } = spaceOf(data, asked);
      if (memberOf(data, id, me.id)?.role === "OWNER") {
        throw new ApiError(409, "last-owner");
      }
      leave(data, id, me.id);
    },
  };
};
