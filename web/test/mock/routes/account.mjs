// Mock routes for the signed-in account: profile, address, sessions, tokens and data export.
import { ApiError, accepted, created, Download, pageOf, signedIn } from "../server.mjs";
import { accountView } from "../views.mjs";
import { passwordCheck } from "./auth.mjs";

const EMPTY_ZIP = Buffer.from("PK\x05\x06".padEnd(22, "\0"));
const AGENTS = [
  "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/141.0.0.0 Safari/537.36",
  "Mozilla/5.0 (Android 15; Mobile; rv:143.0) Gecko/143.0 Firefox/143.0",
  "Mozilla/5.0 (iPad; CPU OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Safari/604.1",
];

export default (data) => {
  const checkPassword = passwordCheck(data);
  const sessions = AGENTS.map((userAgent, i) => ({
    id: `00000000-0000-7000-8000-00000000000${i}`,
    current: i === 0,
    userAgent,
    address: i === 2 ? "2001:db8:85a3::8a2e:370:7334" : `203.0.113.${i + 10}`,
    createdAt: data.at(-200 * i - 1),
    lastUsedAt: data.at(-30 * i),
    expiresAt: data.at(700),
  }));
  const tokens = [
    {
      id: "00000000-0000-7000-8000-000000000010",
      name: "Monthly report",
      scope: "READ",
      createdAt: data.at(-900),
      expiresAt: data.at(1200),
      lastUsedAt: data.at(-12),
    },
  ];
  const remove = (list, { params }) => {
    const i = list.findIndex(({ id }) => id === params.id);
    if (i < 0) {
      throw new ApiError(404, "not-found");
    }
    list.splice(i, 1);
  };
  const tagOf = ({ updatedAt }) => `"${updatedAt}"`;
  return {
    "GET /api/v1/users/me": (asked) => {
      const me = signedIn(asked);
      asked.response.setHeader("ETag", tagOf(me));
      return accountView(me);
    },
    "PATCH /api/v1/users/me": (asked) => {
      const me = signedIn(asked);
      if (asked.request.headers["if-match"] !== tagOf(me)) {
        throw new ApiError(412, "precondition-failed");
      }
      Object.assign(me, asked.body, { updatedAt: new Date().toISOString() });
      asked.response.setHeader("ETag", tagOf(me));
      return accountView(me);
    },
    "DELETE /api/v1/users/me": (asked) => {
      const me = signedIn(asked);
      if (me.handle === "ada") {
        throw new ApiError(409, "last-owner");
      }
      data.people.splice(data.people.indexOf(me), 1);
    },
    "GET /api/v1/users/me/data": (asked) => new Download(`data-${signedIn(asked).handle}.zip`, EMPTY_ZIP),
    "PUT /api/v1/users/me/email": (asked) => {
      checkPassword(asked);
      return accepted();
    },
    "POST /api/v1/users/me/email/confirmation": (asked) => {
      if (signedIn(asked).emailVerifiedAt !== null) {
        throw new ApiError(409, "state-conflict");
      }
      return accepted();
    },
    "GET /api/v1/auth/sessions": (asked) => signedIn(asked) && pageOf(sessions, asked.query),
    "DELETE /api/v1/auth/sessions": () => void sessions.splice(1),
    "DELETE /api/v1/auth/sessions/{id}": (asked) => remove(sessions, asked),
    "GET /api/v1/users/me/tokens": (asked) => signedIn(asked) && pageOf(tokens, asked.query),
    "POST /api/v1/users/me/tokens": (asked) => {
      checkPassword(asked);
      const { name, scope, expiresInDays } = asked.body;
      const id = `00000000-0000-7000-8000-0000000001${String(tokens.length).padStart(2, "0")}`;
      const times = { createdAt: data.at(0), expiresAt: data.at(expiresInDays * 24), lastUsedAt: null };
      const details = { id, name, scope, ...times };
      tokens.unshift(details);
      return created({ token: "dao_3vQ8mZ1xW7kT5nR2pL9sD4fG6hJ0bC", details });
    },
    "DELETE /api/v1/users/me/tokens/{id}": (asked) => remove(tokens, asked),
  };
};
