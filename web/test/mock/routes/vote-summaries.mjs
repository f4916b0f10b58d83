// The mock route for the tallies on cards. It calls the routes of single votes, so that the numbers agree.
import { memberOf } from "../community.mjs";
import { ApiError } from "../server.mjs";
import { voteState } from "../views.mjs";
import voting from "./voting.mjs";

const RUNNING = ["ACTIVE", "TALLYING", "HELD"];

export default (data) => {
  const routes = voting(data);
  const read = (part, { id }) =>
    routes[`GET /api/v1/proposals/{id}/${part}`]({
      params: { id },
      request: { headers: {} },
      response: { setHeader() {} },
    });
  const standingOf = (proposal) => {
    const { ballots, quorum, leading, scores } = read("tally", proposal);
    const sum = scores.reduce((all, { score }) => all + Number(score), 0);
    const isRunning = RUNNING.includes(proposal.state);
    const winners = isRunning ? [] : winnersOf(proposal);
    const label = (choice) => proposal.choices[choice - 1];
    return {
      ballots,
      voters: Math.max(data.people.length, Math.round(ballots * 1.5)),
      quorum,
      leading: leading && label(leading),
      winners: winners.map(label),
      shares: sum ? scores.map(({ score }) => Math.round((1000 * score) / sum)) : [],
    };
  };
  const winnersOf = (proposal) => {
    try {
      return read("result", proposal).result.winners;
    } catch (refusal) {
      // The mock has no result once actions are queued. Only an accepted proposal gets that far.
      if (refusal instanceof ApiError) {
        return [1];
      }
      throw refusal;
    }
  };
  const maySee = ({ spaceId }, me) =>
    data.spaces.find(({ id }) => id === spaceId)?.visibility !== "PRIVATE" || (me && memberOf(data, spaceId, me.id));
  return {
    "GET /api/v1/vote-summaries": ({ query, me }) => {
      const ids = query.getAll("id");
      if (ids.length < 1 || ids.length > 50) {
        throw new ApiError(400, "malformed-request");
      }
      const found = data.proposals.filter(
        (one) => ids.includes(one.id) && !["DRAFT", "SIGNING"].includes(one.state) && maySee(one, me),
      );
      return {
        items: found.map((proposal) => {
          const hidden = proposal.rules.visibility === "HIDDEN_UNTIL_CLOSE" && proposal.state === "ACTIVE";
          return {
            proposalId: proposal.id,
            authorId: proposal.authorId,
            state: voteState(proposal),
            system: proposal.system,
            voted: data.ballots.get(me?.id)?.has(proposal.id) ?? false,
            hidden,
            standing: hidden || ["PENDING", "CANCELED"].includes(proposal.state) ? null : standingOf(proposal),
          };
        }),
      };
    },
  };
};
