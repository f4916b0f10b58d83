// Maps the mock's data to API responses, leaving out the fields that only the mock needs.

const pick =
  (...names) =>
  (record) =>
    Object.fromEntries(names.map((name) => [name, record[name]]));

export const accountView = ({ weight, ...account }) => account;
export const publicAccountView = pick("id", "handle", "displayName", "avatar", "status", "createdAt", "wallet");

export const spaceView = ({ timeZone, closedAt, placement, ...space }) => ({
  joinWithoutWeight: false,
  weightDecimals: 0,
  weightUnit: null,
  ...space,
});
export const offeredSpaceView = ({ id, slug, name, about, logo }) => ({ id, slug, name, about, ...(logo && { logo }) });
export const platformSpaceView = pick(
  ...["id", "slug", "name", "visibility", "members", "closed", "closedReason", "closedAt", "createdAt"],
  ...["placement", "official", "token"],
);

export const proposalView = ({ votes, signers, failedAt, ticked, ...proposal }) => proposal;
export const proposalSummary = pick(
  ...["id", "spaceId", "number", "authorId", "title", "system", "labels", "state"],
  ...["startsAt", "endsAt", "createdAt", "publishedAt"],
);

const SUCCEEDED = ["COMPLETED", "CHALLENGE", "QUEUED", "EXECUTED", "EXECUTED_WITH_ERRORS", "EXPIRED"];

/** What voting-service calls the state of a proposal. */
export const voteState = ({ state }) => (SUCCEEDED.includes(state) ? "SUCCEEDED" : state);
