// Mock routes for signing in. `grace` has a second factor with the code 123456. All use the demo data's password.
import { idOf } from "../data.mjs";
import { ApiError, accepted, created, PROVIDER, signedIn } from "../server.mjs";
import { accountView } from "../views.mjs";

const PASSWORD = "seven gulls on a quiet pier";

/** Refuses a wrong `currentPassword`. */
export function passwordCheck(data) {
  return (asked) => {
    const { id } = signedIn(asked);
    if (asked.body.currentPassword !== (data.passwords.get(id) ?? PASSWORD)) {
      throw new ApiError(403, "wrong-password");
    }
  };
}

function begin(user, response) {
  response.setHeader("Set-Cookie", `session=${user.id}; Path=/api/v1/auth; HttpOnly; SameSite=Strict`);
  return { accessToken: user.id, tokenType: "Bearer", expiresIn: 600, user: accountView(user) };
}

/** After the right password, link or code. */
export function afterFirstStep(user, response) {
  if (user.handle === "grace") {
    const methods = ["AUTHENTICATOR_APP", "RECOVERY_CODE"];
    throw new ApiError(401, "second-factor-required", { ticket: user.id, methods });
  }
  return begin(user, response);
}

/** Refuses a well-known password. */
export function checkNewPassword(field, password) {
  if (password.includes("password")) {
    const errors = [{ field, rule: "common", message: "is a well-known password" }];
    throw new ApiError(400, "malformed-request", { errors });
  }
}

/** A new account. A password of null is none. */
export function addPerson(data, profile, password) {
  const now = data.at(0);
  const more = { emailVerifiedAt: null, timeZone: null, status: "ACTIVE", createdAt: now, updatedAt: now };
  const person = { id: idOf(profile.handle), weight: "1", avatar: null, locale: null, ...more, ...profile };
  data.people.push(person);
  data.passwords.set(person.id, password);
  return person;
}

export default (data) => {
  const checkPassword = passwordCheck(data);
  const find = ({ email, handle }) => data.people.find((one) => one.email === email || one.handle === handle);
  return {
    "POST /api/v1/auth/login": ({ body, response }) => {
      const user = find(body);
      if (user === undefined || body.password !== (data.passwords.get(user.id) ?? PASSWORD)) {
        throw new ApiError(401, "invalid-credentials");
      }
      return afterFirstStep(user, response);
    },
    "POST /api/v1/auth/login/second-factor": ({ body, response }) => {
      if (body.code !== "123456") {
        throw new ApiError(401, "invalid-second-factor");
      }
      return begin(
        data.people.find((one) => one.id === body.ticket),
        response,
      );
    },
    "POST /api/v1/auth/refresh": ({ request, response }) => {
      const id = /session=([\w-]+)/.exec(request.headers.cookie ?? "")?.[1];
      const user = data.people.find((one) => one.id === id);
      if (user === undefined) {
        throw new ApiError(401, "invalid-refresh-token");
      }
      return begin(user, response);
    },
    "POST /api/v1/auth/logout": ({ response }) => {
      response.setHeader("Set-Cookie", "session=; Path=/api/v1/auth; Max-Age=0");
    },
    "GET /api/v1/auth/oidc": () => ({ offered: true, name: "Harbour ID", wallets: data.hasWallets === true }),
    // Under another origin, as a real provider is.
    "POST /api/v1/auth/oidc/begin": ({ request }) => ({
      url: `http://127.0.0.1:${request.socket.localPort}${PROVIDER}`,
    }),
    "POST /api/v1/auth/oidc/finish": ({ body, response }) => begin(find({ handle: body.code }), response),
    "POST /api/v1/auth/forgot-password": () => accepted(),
    "POST /api/v1/auth/register": ({ body }) => {
      if (data.people.some(({ handle }) => handle === body.handle)) {
        throw new ApiError(409, "handle-taken");
      }
      if (data.people.some(({ email, emailVerifiedAt }) => email === body.email && emailVerifiedAt !== null)) {
        throw new ApiError(409, "email-taken");
      }
      const { password, ...profile } = body;
      checkNewPassword("password", password);
      return created(accountView(addPerson(data, profile, password)));
    },
    "GET /api/v1/auth/password": (asked) => ({ exists: data.passwords.get(signedIn(asked).id) !== null }),
    "POST /api/v1/auth/password": (asked) => {
      checkNewPassword("newPassword", asked.body.newPassword);
      data.passwords.set(signedIn(asked).id, asked.body.newPassword);
    },
    "POST /api/v1/auth/change-password": (asked) => {
      checkPassword(asked);
      data.passwords.set(asked.me.id, asked.body.newPassword);
    },
    "POST /api/v1/auth/confirm-password": (asked) => {
      checkPassword(asked);
      data.recent.add(asked.me.id);
    },
  };
};
