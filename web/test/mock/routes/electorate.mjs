// Mock routes for the voters of a vote, and the weight that was delegated to them.

import { ballotBox } from "../ballot-box.mjs";
import { memberOf } from "../community.mjs";
import { pageOf } from "../server.mjs";

export default (data) => {
  const { find, electorateRootOf, voterOf } = ballotBox(data);
  return {
    "GET /api/v1/proposals/{id}/electorate": (asked) => {
      const { id, startsAt } = find(asked);
      return {
        proposalId: id,
        at: startsAt,
        state: "READY",
        voters: data.people.length,
        totalWeight: "400",
        merkleRoot: electorateRootOf(find(asked)),
        readyAt: startsAt,
        ...(find(asked).rules?.token && { block: { number: 115, hash: `0x${"b".repeat(64)}`, time: startsAt } }),
        ...(data.waitingFor && { state: "WAITING", waitingFor: data.waitingFor }),
      };
    },
    "GET /api/v1/proposals/{id}/electorate/voters": (asked) => {
      const proposal = find(asked);
      const members = data.people.filter(({ id }) => memberOf(data, proposal.spaceId, id));
      const voters = members.map(({ id }) => voterOf(proposal, id));
      return pageOf(
        voters.map(({ userId, ownWeight, receivedWeight }) => ({ userId, ownWeight, receivedWeight })),
        asked.query,
      );
    },
    "GET /api/v1/proposals/{id}/electorate/{userId}": (asked) => voterOf(find(asked), asked.params.userId),
    "GET /api/v1/proposals/{id}/electorate/{userId}/received": (asked) =>
      pageOf(voterOf(find(asked), asked.params.userId).received, asked.query),
  };
};
