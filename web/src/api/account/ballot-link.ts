// Exchanges an e-mailed link for an access token to vote on one proposal. Calls `onInvalid` if renewal fails.
import { api } from "../client";
import type { Schemas } from "../types";
import { openLink } from "./link-token";
import type { LinkAccess } from "./session";

export async function openBallotLink(
  body: Schemas["BallotLinkRequest"],
  onInvalid: (problem: unknown) => void,
): Promise<{ grant: Schemas["BallotAccess"]; access: LinkAccess }> {
  const { grant, token } = await openLink((signal) => api.post("/api/v1/ballot-links", { body, signal }), onInvalid);
  const covers = (address: string) =>
    address.startsWith(`/api/v1/proposals/${body.proposalId}`) || address === "/api/v1/uploads/addresses";
  return { grant, access: { voterId: grant.voter.id, covers, token } };
}
