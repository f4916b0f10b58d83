// Mock routes for the size of an electorate, and for the votes on which a user cannot vote.
import { memberOf, spaceOf } from "../community.mjs";
import { ApiError, signedIn } from "../server.mjs";

const hasWeight = ({ weight }) => weight !== "0";

export default (data) => ({
  "GET /api/v1/spaces/{idOrSlug}/electorate": (asked) => {
    const me = signedIn(asked);
    const { id } = spaceOf(data, asked);
    if (!memberOf(data, id, me.id)) {
      throw new ApiError(403, "forbidden");
    }
    const members = data.members.get(id);
    const invitees = data.invitations.filter(
      ({ spaceId, kind, state, expiresAt }) =>
        spaceId === id && kind !== "LINK" && state === "PENDING" && expiresAt > data.at(0),
    );
    return {
      members: members.length,
      voters: members.filter(hasWeight).length,
      invitees: invitees.length,
      inviteesWithWeight: invitees.filter(hasWeight).length,
      weightsDiffer: new Set([...members, ...invitees].filter(hasWeight).map(({ weight }) => weight)).size > 1,
    };
  },
  "GET /api/v1/users/me/ineligible-votes": (asked) => {
    const me = signedIn(asked);
    const items = data.proposals
      .filter(({ spaceId, state }) => state === "ACTIVE" && memberOf(data, spaceId, me.id)?.weight === "0")
      .map(({ id, spaceId, title, endsAt }) => ({ proposalId: id, spaceId, title, endsAt, reason: "NO_WEIGHT" }));
    return { items: items.slice(0, 20) };
  },
});
