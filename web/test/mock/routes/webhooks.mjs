// Mock routes for webhooks and their deliveries, with samples for the space Harbour.
import { findOr404, managedSpaceOf } from "../community.mjs";
import { idOf } from "../data.mjs";
import { accepted, created, pageOf } from "../server.mjs";

const HOOKS = "/api/v1/spaces/{spaceId}/webhooks";

const DEFAULTS = { format: "JSON", locale: "en", active: true, gone: false };

export default (data) => {
  data.webhooks = ["https://chat.example.org/hooks/harbour", "https://harbour.example.org/new-votes"].map((url, i) => ({
    ...DEFAULTS,
    id: idOf(url),
    spaceId: idOf("harbour"),
    url,
    events: i === 0 ? ["proposal.published.v1", "proposal.concluded.v1"] : ["proposal.started.v1"],
    active: i === 0,
    createdBy: idOf("ada"),
    createdAt: data.at(-2000),
  }));
  const attempt = (number, hours, result, detail) => ({
    attempt: number,
    startedAt: data.at(hours),
    endedAt: data.at(hours),
    result,
    detail,
  });
  const deliveries = [
    ["proposal.concluded.v1", "FAILED", [attempt(1, -20, "REFUSED", "404 No such channel")]],
    ["proposal.published.v1", "DONE", [attempt(1, -50, "UNSURE", "503"), attempt(2, -49.9, "DONE", "200 ok")]],
  ].map(([event, state, attempts], i) => ({
    id: idOf(`delivery ${i}`),
    event,
    state,
    createdAt: attempts[0].startedAt,
    nextAttemptAt: null,
    attempts,
  }));
  const webhook = (asked) => {
    const space = managedSpaceOf(data, asked);
    return findOr404(data.webhooks, ({ id, spaceId }) => spaceId === space.id && id === asked.params.webhookId);
  };
  /** The test message of a chat. An address that ends in "gone" plays a deleted channel. */
  const testOf = (chat) => {
    const gone = chat.url.endsWith("gone");
    Object.assign(chat, { gone, active: chat.active && !gone });
    const attempts = [gone ? attempt(1, 0, "REFUSED", "HTTP 404 no_service") : attempt(1, 0, "DONE", "HTTP 200 ok")];
    return { ...deliveries[0], event: "webhook.test.v1", state: gone ? "FAILED" : "DONE", attempts };
  };
  const save = (hook, body) => {
    const { url, format } = Object.assign(hook, body, { gone: false });
    return Object.assign(hook, { url: format === "JSON" ? url : `${new URL(url).origin}/***${url.slice(-4)}` });
  };
  return {
    [`GET ${HOOKS}`]: (asked) => {
      const { id } = managedSpaceOf(data, asked);
      return { items: data.webhooks.filter(({ spaceId }) => spaceId === id) };
    },
    [`POST ${HOOKS}`]: (asked) => {
      const { id: spaceId } = managedSpaceOf(data, asked);
      const of = { id: idOf(asked.body.url), spaceId, createdBy: asked.me.id, createdAt: data.at(0) };
      data.webhooks.unshift(save({ ...DEFAULTS, ...of }, asked.body));
      return created(data.webhooks[0]);
    },
    [`GET ${HOOKS}/{webhookId}`]: (asked) => {
      asked.response.setHeader("ETag", '"1"');
      return webhook(asked);
    },
    [`PUT ${HOOKS}/{webhookId}`]: (asked) => save(webhook(asked), asked.body),
    [`DELETE ${HOOKS}/{webhookId}`]: (asked) => {
      data.webhooks.splice(data.webhooks.indexOf(webhook(asked)), 1);
    },
    [`GET ${HOOKS}/{webhookId}/deliveries`]: (asked) =>
      pageOf(webhook(asked).format === "JSON" ? deliveries : [testOf(webhook(asked))], asked.query),
    [`POST ${HOOKS}/{webhookId}/deliveries/{deliveryId}/send`]: (asked) => webhook(asked) && accepted(),
    "GET /api/v1/proposals/webhook-key": ({ query }) => ({
      spaceId: query.get("spaceId"),
      key: "b5f0c2a9e1d84f6b97c3a2e8d1f04b6c",
    }),
  };
};
