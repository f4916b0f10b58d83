// Mock routes for the user's pending and cast votes.
import { memberOf } from "../community.mjs";
import { pageOf, signedIn } from "../server.mjs";
import { voteState } from "../views.mjs";

export default (data) => {
  const ballotsOf = (person) => data.ballots.get(person.id) ?? new Map();
  return {
    "GET /api/v1/users/me/pending-votes": (asked) => {
      const me = signedIn(asked);
      const open = data.proposals.filter(
        ({ id, spaceId, state }) => state === "ACTIVE" && memberOf(data, spaceId, me.id) && !ballotsOf(me).has(id),
      );
      return pageOf(
        open
          .sort((a, b) => a.endsAt.localeCompare(b.endsAt))
          .map(({ id, spaceId, title, startsAt, endsAt }) => ({
            proposalId: id,
            spaceId,
            title,
            startsAt,
            endsAt,
            weight: me.weight,
            ...(data.standings.get(me.wallet?.address)?.delegateBallot && { delegateVoted: true }),
          })),
        asked.query,
      );
    },
    "GET /api/v1/voters/{voterId}/ballots": ({ params, query }) => {
      const ballots = ballotsOf({ id: params.voterId });
      const isVisible = ({ rules, state }) =>
        !rules.secret && (rules.visibility !== "HIDDEN_UNTIL_CLOSE" || state !== "ACTIVE");
      const voted = data.proposals.filter(
        (one) => one.spaceId === query.get("spaceId") && ballots.has(one.id) && isVisible(one),
      );
      const items = voted.map(({ id, title, state, endsAt, choices, weightDecimals = 0, weightUnit = null }) => {
        const { choice, reason = null, weight = "1", castAt } = ballots.get(id);
        const vote = { proposalId: id, title, state: voteState({ state }), endsAt, weightDecimals, weightUnit };
        return { ...vote, choice, choiceText: choices[choice - 1] ?? choices[0], reason, weight, firstCastAt: castAt };
      });
      const closed = data.proposals.filter((one) => one.spaceId === query.get("spaceId") && one.state === "COMPLETED");
      const participation = { voted: closed.filter(({ id }) => ballots.has(id)).length, eligible: closed.length };
      const hasToken = data.spaces.find(({ id }) => id === query.get("spaceId"))?.token;
      return { ...pageOf(items, query), ...(hasToken && { participation }) };
    },
    "GET /api/v1/users/me/votes": (asked) => {
      const ballots = ballotsOf(signedIn(asked));
      const voted = data.proposals.filter(({ id }) => ballots.has(id));
      return pageOf(
        voted
          .sort((a, b) => b.endsAt.localeCompare(a.endsAt))
          .map(({ id, spaceId, title, state, endsAt, choices }) => ({
            proposalId: id,
            spaceId,
            title,
            choice: ballots.get(id).choice,
            choiceText: choices[0],
            firstCastAt: ballots.get(id).castAt,
            state: voteState({ state }),
            endsAt,
          })),
        asked.query,
      );
    },
  };
};
