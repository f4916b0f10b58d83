// The mock route for the start page, which puts the answers of other routes together.

import eligibility from "./eligibility.mjs";
import myVotes from "./my-votes.mjs";
import voteSummaries from "./vote-summaries.mjs";

export default (data) => {
  const routes = { ...eligibility(data), ...myVotes(data), ...voteSummaries(data) };
  return {
    "GET /api/v1/users/me/vote-overview": (asked) => {
      const get = (path, query = []) => routes[`GET /api/v1/${path}`]({ ...asked, query: new URLSearchParams(query) });
      const pending = get("users/me/pending-votes");
      const voted = get("users/me/votes").items;
      const ids = [...pending.items, ...voted].map(({ proposalId }) => ["id", proposalId]);
      const summaries = ids.length === 0 ? [] : get("vote-summaries", ids).items;
      return { pending, voted, ineligible: get("users/me/ineligible-votes").items, summaries };
    },
  };
};
