// Mock routes for sending and answering invitations, and for open links.
import { findOr404, invitation, join, managedSpaceOf } from "../community.mjs";
import { formerMembers, isAddress, leftOut, previewOf, rowsOf } from "../list-import.mjs";
import { ApiError, created, pageOf, signedIn } from "../server.mjs";
import { offeredSpaceView } from "../views.mjs";

const SPACE = "/api/v1/spaces/{idOrSlug}";
const MINE = "/api/v1/users/me/invitations";
const STATES = ["PENDING", "ACCEPTED", "DECLINED", "EXPIRED", "REVOKED"];

export default (data) => {
  const isOpen = ({ state }) => state === "PENDING";
  /** What the office sees: who was invited. */
  const sent = (one) => {
    const person = data.people.find(({ id }) => id === one.userId);
    return person ? { ...one, handle: person.handle, displayName: person.displayName } : one;
  };
  /** What the invited person sees: who invites to what. */
  const received = ({ id, spaceId, role, message, invitedBy, sentAt, expiresAt }) => {
    const space = data.spaces.find((one) => one.id === spaceId);
    const by = data.people.find((one) => one.id === invitedBy);
    return { id, space: offeredSpaceView(space), role, message, invitedBy: by?.displayName, sentAt, expiresAt };
  };
  const send = (space, invitedBy, { openLink, email, handle, userId, role = "MEMBER", weight, message = "" }) => {
    const person = data.people.find((one) => one.id === userId || one.handle === handle);
    if (handle && person === undefined) {
      throw new ApiError(404, "not-found");
    }
    const whom = openLink
      ? { kind: "LINK", token: `new${data.invitations.length}` }
      : person
        ? { kind: "ACCOUNT", userId: person.id }
        : { kind: "ADDRESS", email };
    const more = { spaceId: space.id, invitedBy, role, weight, message, sentAt: data.at(0), ...whom };
    data.invitations.unshift(invitation(`${data.invitations.length}`, data.at, more));
    return sent(data.invitations[0]);
  };
  const ofSpace = (asked) => {
    const { id } = managedSpaceOf(data, asked);
    return findOr404(data.invitations, (one) => one.spaceId === id && one.id === asked.params.invitationId);
  };
  const mine = (asked) => {
    const me = signedIn(asked);
    return findOr404(data.invitations, (one) => one.id === asked.params.id && one.userId === me.id && isOpen(one));
  };
  const readList = (asked) => {
    const rows = rowsOf(asked);
    const { skipped, questions } = formerMembers(rows, asked.query);
    const isNew = (row) =>
      isAddress(row) && !skipped.includes(row) && !data.invitations.some(({ email }) => email === row.person);
    const reason = (row) =>
      isAddress(row) ? leftOut(row, skipped.includes(row) ? "status" : "invited", false) : leftOut(row, "email", true);
    return { questions, due: rows.filter(isNew), others: rows.filter((row) => !isNew(row)).map(reason) };
  };
  const byLink = ({ params }) => findOr404(data.invitations, (one) => one.token === params.token && isOpen(one));

  return {
    [`GET ${SPACE}/invitations`]: (asked) => {
      const { id } = managedSpaceOf(data, asked);
      const state = asked.query.get("state");
      const all = data.invitations.filter((one) => one.spaceId === id);
      const undelivered = all.filter((one) => one.mailProblem && isOpen(one));
      const found = asked.query.has("undelivered")
        ? undelivered
        : all.filter((one) => state === null || one.state === state);
      const counts = STATES.map((name) => [name.toLowerCase(), all.filter((one) => one.state === name).length]);
      return {
        ...pageOf(found.map(sent), asked.query),
        counts: { ...Object.fromEntries(counts), undelivered: undelivered.length },
      };
    },
    [`POST ${SPACE}/invitations`]: (asked) => created(send(managedSpaceOf(data, asked), asked.me.id, asked.body)),
    [`DELETE ${SPACE}/invitations/{invitationId}`]: (asked) => {
      Object.assign(ofSpace(asked), { state: "REVOKED" });
    },
    [`POST ${SPACE}/invitations/{invitationId}/resend`]: (asked) =>
      sent(
        Object.assign(ofSpace(asked), {
          mailProblem: undefined,
          state: "PENDING",
          sentAt: data.at(0),
          expiresAt: data.at(720),
        }),
      ),
    [`POST ${SPACE}/invitations/{invitationId}/correct`]: (asked) => {
      const old = ofSpace(asked);
      const { email } = asked.body;
      if (
        data.invitations.some((one) => one !== old && one.spaceId === old.spaceId && one.email === email && isOpen(one))
      ) {
        throw new ApiError(409, "already-invited");
      }
      Object.assign(old, { state: "REVOKED", endReason: "REPLACED", mailProblem: undefined });
      return created(send(managedSpaceOf(data, asked), asked.me.id, { ...old, email }));
    },
    [`POST ${SPACE}/invitations/resend`]: (asked) => {
      const { id } = managedSpaceOf(data, asked);
      const all = data.invitations.filter((one) => one.spaceId === id && isOpen(one) && one.kind !== "LINK");
      for (const one of all) {
        Object.assign(one, { sentAt: data.at(0) });
      }
      return { sent: all.length };
    },
    [`POST ${SPACE}/invitation-lists/preview`]: (asked) => {
      managedSpaceOf(data, asked);
      const { due, others, questions } = readList(asked);
      const role = asked.body.role ?? "MEMBER";
      const rows = due.map((row) => ({ ...row, role }));
      const before = data.members.get(managedSpaceOf(data, asked).id).length;
      const after = rows.reduce((sum, { weight = 1 }) => sum + Number(weight), before);
      const change = {
        unchanged: 0,
        peopleBefore: before,
        peopleAfter: before + rows.length,
        totalBefore: `${before}`,
        totalAfter: `${after}`,
      };
      return previewOf(rows, { questions, change, leftOut: others, roles: { [role]: rows.length } });
    },
    [`POST ${SPACE}/invitation-lists`]: (asked) => {
      const space = managedSpaceOf(data, asked);
      const { due, others } = readList(asked);
      const invalid = others.filter((row) => row.invalid);
      if (invalid.length > 0 && asked.query.get("skipInvalid") !== "true") {
        const errors = invalid.map(({ number, rule, message }) => ({ field: `line ${number}`, rule, message }));
        throw new ApiError(400, "malformed-request", { errors });
      }
      for (const { person } of due) {
        send(space, asked.me.id, { email: person, role: asked.body.role });
      }
      return {
        invited: due.length,
        alreadyInvited: others.filter(({ rule }) => rule === "invited").length,
        alreadyMembers: 0,
        ignoredColumns: [],
        doubts: [],
        leftOut: others.map(({ number, rule }) => ({ number, rule })),
      };
    },
    [`GET ${MINE}`]: (asked) => {
      const me = signedIn(asked);
      return pageOf(data.invitations.filter((one) => one.userId === me.id && isOpen(one)).map(received), asked.query);
    },
    [`POST ${MINE}/{id}/accept`]: (asked) => {
      const found = Object.assign(mine(asked), { state: "ACCEPTED" });
      return join(data, found.spaceId, asked.me.id, { role: found.role });
    },
    [`POST ${MINE}/{id}/decline`]: (asked) => {
      Object.assign(mine(asked), { state: "DECLINED" });
    },
    "GET /api/v1/invitation-links/{token}": (asked) => received(byLink(asked)),
    "POST /api/v1/invitation-links/{token}": (asked) => {
      const { id } = signedIn(asked);
      return join(data, byLink(asked).spaceId, id);
    },
  };
};
