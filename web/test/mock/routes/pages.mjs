// The pages that the gateway puts together from the answers of other routes.
import { signedIn } from "../server.mjs";

const WITHOUT_A_VOTE = ["DRAFT", "SIGNING"];
const WITHOUT_A_RESULT = [...WITHOUT_A_VOTE, "PENDING", "ACTIVE", "TALLYING", "CANCELED"];

/** `collect` gets the function that adds a part. An error of the first part is that of the page. */
const page = (collect) => async (asked) => {
  signedIn(asked);
  const parts = {};
  const missing = [];
  const add = async (name, path) => {
    const isMain = Object.keys(parts).length === 0;
    try {
      parts[name] = await asked.get(`/api/v1/${path}`);
    } catch (error) {
      if (isMain) {
        throw error;
      }
      missing.push(name);
    }
    return parts[name];
  };
  await collect(add, asked.params);
  const authors = new Set([...JSON.stringify(parts).matchAll(/"authorId":"([\w-]+)"/g)].map(([, id]) => id));
  if (authors.size > 0) {
    await add("people", `users?${idsOf([...authors])}`);
  }
  if (asked.query.get("unread") === "true") {
    await add("unread", "notifications?limit=1&unread=true");
  }
  return { ...parts, missing };
};

const idsOf = (ids) => ids.map((id) => `id=${id}`).join("&");

export default () => ({
  "GET /api/v1/pages/start": page(async (add) => {
    await add("votes", "users/me/vote-overview");
    await add("meetings", "meetings?mine=true");
  }),
  "GET /api/v1/pages/spaces/{idOrSlug}": page(async (add, { idOrSlug }) => {
    const { space } = await add("overview", `spaces/${idOrSlug}/overview`);
    const list = await add("proposals", `proposals?spaceId=${space.id}&sort=current`);
    await add("meetings", "meetings?mine=true");
    const ids = list?.items.filter(({ state }) => !WITHOUT_A_VOTE.includes(state)).map(({ id }) => id) ?? [];
    const summaries = ids.length > 0 && (await add("summaries", `vote-summaries?${idsOf(ids)}`));
    if (summaries) {
      summaries.items = summaries.items.map((one) => ({ ...one, voted: false }));
    }
  }),
  "GET /api/v1/pages/proposals/{id}": page(async (add, { id }) => {
    const { spaceId, state } = await add("proposal", `proposals/${id}`);
    await add("overview", `spaces/${spaceId}/overview`);
    if (state !== "DRAFT") {
      await add("comments", `proposals/${id}/comments?limit=50`);
    }
    if (!WITHOUT_A_RESULT.includes(state)) {
      await add("result", `proposals/${id}/result`);
    }
  }),
});
