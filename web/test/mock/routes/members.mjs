// Mock routes for listing and managing the members of a space.
import { findOr404, foldName, join, leave, managedSpaceOf, memberOf, spaceOf, withPersonName } from "../community.mjs";
import { leftOut, previewOf, rowsOf } from "../list-import.mjs";
import { created, Download, pageOf, signedIn } from "../server.mjs";
import { publicAccountView } from "../views.mjs";
import { workbook } from "../workbook.mjs";

const SPACE = "/api/v1/spaces/{idOrSlug}";

export default (data) => {
  const all = ({ id }) => data.members.get(id).map((member) => withPersonName(data, member));
  const isOf =
    (space, { userId }) =>
    (one) =>
      one.spaceId === space.id && one.userId === userId;
  /** Only those who run the space see addresses. */
  const tableOf = (space, hasAddresses) => [
    [
      "userId",
      "weight",
      "role",
      "displayName",
      "memberHandle",
      "joinedAt",
      ...(hasAddresses ? ["confirmedEmail"] : []),
    ],
    ...all(space).map(({ userId, weight, role, displayName, handle, joinedAt }) => [
      ...[userId, weight, role, displayName, handle, joinedAt],
      ...(hasAddresses ? [`${handle}@example.org`] : []),
    ]),
  ];
  const details = new Map();
  const detailsOf = (asked) => {
    const key = `${managedSpaceOf(data, asked).id}/${asked.params.personId}`;
    return details.get(key) ?? details.set(key, {}).get(key);
  };
  return {
    [`GET ${SPACE}/register/{personId}`]: detailsOf,
    [`PATCH ${SPACE}/register/{personId}`]: (asked) =>
      Object.assign(
        detailsOf(asked),
        Object.fromEntries(Object.entries(asked.body).map(([name, value]) => [name, value || undefined])),
      ),
    "GET /api/v1/users": ({ query }) => ({
      items: data.people
        .filter(({ id, handle }) => query.getAll("id").includes(id) || query.get("handle") === handle)
        .map(publicAccountView),
    }),
    [`GET ${SPACE}/members`]: (asked) => {
      const q = foldName(asked.query.get("q") ?? "");
      const found = all(spaceOf(data, asked)).filter((one) => foldName(`${one.displayName} ${one.handle}`).includes(q));
      return pageOf(found, asked.query);
    },
    [`GET ${SPACE}/members/export`]: (asked) => {
      const space = spaceOf(data, asked);
      const table = tableOf(space, ["OWNER", "ADMIN"].includes(memberOf(data, space.id, asked.me?.id)?.role));
      return asked.query.get("format") === "xlsx"
        ? new Download(`members-${space.slug}.xlsx`, workbook(table))
        : new Download(`members-${space.slug}.csv`, table.map((cells) => `${cells.join(",")}\n`).join(""));
    },
    [`PUT ${SPACE}/members/{userId}`]: (asked) => {
      const { id } = managedSpaceOf(data, asked);
      const member = findOr404(data.members.get(id), ({ userId }) => userId === asked.params.userId);
      return withPersonName(data, Object.assign(member, asked.body));
    },
    [`DELETE ${SPACE}/members/{userId}`]: (asked) => leave(data, managedSpaceOf(data, asked).id, asked.params.userId),
    [`GET ${SPACE}/bans`]: (asked) => {
      const { id } = managedSpaceOf(data, asked);
      const banned = data.bans.filter(({ spaceId }) => spaceId === id);
      return pageOf(
        banned.map((ban) => withPersonName(data, ban)),
        asked.query,
      );
    },
    [`POST ${SPACE}/bans`]: (asked) => {
      const { id: spaceId } = managedSpaceOf(data, asked);
      const { userId, reason } = asked.body;
      leave(data, spaceId, userId);
      data.bans.push({ spaceId, userId, reason, bannedBy: asked.me.id, bannedAt: data.at(0) });
      return created(withPersonName(data, data.bans.at(-1)));
    },
    [`DELETE ${SPACE}/bans/{userId}`]: (asked) => {
      data.bans.splice(data.bans.indexOf(findOr404(data.bans, isOf(managedSpaceOf(data, asked), asked.params))), 1);
    },
    [`GET ${SPACE}/join-requests`]: (asked) => {
      const { id } = managedSpaceOf(data, asked);
      const waiting = data.requests.filter(({ spaceId }) => spaceId === id);
      return pageOf(
        waiting.map((one) => withPersonName(data, one)),
        asked.query,
      );
    },
    [`POST ${SPACE}/join-requests`]: (asked) => {
      const { id: spaceId } = spaceOf(data, asked);
      data.requests.push({
        spaceId,
        userId: signedIn(asked).id,
        message: asked.body.message ?? "",
        askedAt: data.at(0),
      });
      return created(withPersonName(data, data.requests.at(-1)));
    },
    [`DELETE ${SPACE}/join-requests/me`]: (asked) => {
      const mine = isOf(spaceOf(data, asked), { userId: signedIn(asked).id });
      data.requests = data.requests.filter((one) => !mine(one));
    },
    [`POST ${SPACE}/join-requests/{userId}/admit`]: (asked) => {
      const space = managedSpaceOf(data, asked);
      const { userId } = findOr404(data.requests, isOf(space, asked.params));
      return join(data, space.id, userId);
    },
    [`POST ${SPACE}/join-requests/{userId}/refuse`]: (asked) => {
      data.requests.splice(
        data.requests.indexOf(findOr404(data.requests, isOf(managedSpaceOf(data, asked), asked.params))),
        1,
      );
    },
    [`POST ${SPACE}/weights/preview`]: (asked) => {
      const members = data.members.get(managedSpaceOf(data, asked).id);
      const read = rowsOf(asked).map((row) => {
        const person = data.people.find(({ handle }) => handle === row.person);
        const weightBefore = members.find(({ userId }) => userId === person?.id)?.weight;
        return { ...row, userId: person?.id, name: person?.displayName, weightBefore };
      });
      const known = read.filter(({ weightBefore }) => weightBefore !== undefined);
      const rows = known.filter(({ weight, weightBefore }) => weight !== weightBefore);
      const before = members.reduce((sum, { weight }) => sum + BigInt(weight), 0n);
      const after = rows.reduce((sum, row) => sum + BigInt(row.weight) - BigInt(row.weightBefore), before);
      return previewOf(rows, {
        leftOut: read.filter((row) => !known.includes(row)).map((row) => leftOut(row, "member", true)),
        change: { unchanged: known.length - rows.length, totalBefore: `${before}`, totalAfter: `${after}` },
      });
    },
    [`POST ${SPACE}/weights`]: (asked) => {
      const { id: spaceId } = managedSpaceOf(data, asked);
      const rows = rowsOf(asked);
      for (const { person, weight } of rows) {
        findOr404(data.members.get(spaceId), ({ userId }) => userId === person).weight = weight;
      }
      return { spaceId, effectiveAt: data.at(0), changed: rows.length, unchanged: 0, leftOut: [], doubts: [] };
    },
  };
};
