// Mock routes for notifications and their preferences, with samples for Ada.
import { idOf } from "../data.mjs";
import { ApiError, pageOf, signedIn } from "../server.mjs";

/** kind, variant, who did it, which proposal, hours ago, reason */
const NEWS = [
  ["VOTE_ENDS_SOON", null, null, 0, 0.4],
  ["MENTION", null, "mei", 1, 3],
  ["VOTE_OPENED", null, null, 2, 20],
  ["RESULT", "SUCCEEDED", null, 4, 90],
  ["DELEGATION", "GIVEN", "omar", null, 110],
  ["MODERATION", "COMMENT_HIDDEN", null, 3, 130, "Please write about the proposal, not about people."],
  ["INVITED", null, "layla", null, 150],
  ["RESULT", "NO_QUORUM", null, 7, 200],
  ["JOIN_REQUESTED", null, "newcomer", null, 240],
  ["MEMBERSHIP_CHANGED", "WEIGHT", "mei", null, 260],
  ["VOTE_OPENED", "WITHDRAWAL_CHANGEABLE", null, 2, 270, "Noor Haddad"],
];

export default (data) => {
  const news = NEWS.map(([kind, variant, actor, proposal, hoursAgo, reason = null], i) => {
    const { id = null, title = null, spaceId, endsAt = null, state } = data.proposals[proposal] ?? {};
    const space = data.spaces.find((one) => one.id === spaceId) ?? data.spaces[2];
    return {
      id: idOf(`news-${i}`),
      kind,
      variant,
      spaceId: space.id,
      spaceName: space.name,
      proposalId: id,
      proposalTitle: title,
      endsAt,
      commentId: kind === "MENTION" ? idOf("comment") : null,
      actorId: actor && idOf(actor),
      reason,
      change: variant === "WEIGHT" ? { before: "1250.5", after: "5" } : null,
      shownAt: data.at(-hoursAgo),
      readAt: i < 3 ? null : data.at(-hoursAgo + 0.2),
      voteOver: id !== null && state !== "ACTIVE",
    };
  });
  const preferences = { items: [], summaryHour: 7 };
  let version = 0;
  const complete = ({ items, summaryHour }) => {
    const kinds = [...new Set(NEWS.map(([kind]) => kind)), "JOINED", "REPLY", "EXECUTION_FAILED"];
    const missing = kinds.filter((kind) => !items.some((one) => one.kind === kind && !one.spaceId));
    const late = ["JOIN_REQUESTED", "REPLY"];
    const added = missing.map((kind) => ({
      kind,
      spaceId: null,
      app: "AT_ONCE",
      mail: late.includes(kind) ? "DAILY" : "AT_ONCE",
    }));
    return { items: [...items, ...added], summaryHour };
  };
  const newsOf = (asked) => (signedIn(asked).handle === "ada" ? news : []);
  return {
    "GET /api/v1/notifications": (asked) => {
      const all = newsOf(asked);
      const unread = all.filter(({ readAt }) => readAt === null);
      return { ...pageOf(asked.query.get("unread") === "true" ? unread : all, asked.query), unread: unread.length };
    },
    "POST /api/v1/notifications/read": (asked) => {
      const { ids = [], until = "" } = asked.body;
      for (const one of newsOf(asked)) {
        if (ids.includes(one.id) || one.shownAt <= until) {
          one.readAt ??= data.at(0);
        }
      }
    },
    "GET /api/v1/notifications/preferences": (asked) => {
      signedIn(asked);
      asked.response.setHeader("ETag", `"${version}"`);
      return complete(preferences);
    },
    "PUT /api/v1/notifications/preferences": (asked) => {
      signedIn(asked);
      if (asked.request.headers["if-match"] !== `"${version}"`) {
        throw new ApiError(412, "precondition-failed");
      }
      Object.assign(preferences, asked.body);
      asked.response.setHeader("ETag", `"${++version}"`);
      return complete(preferences);
    },
  };
};
