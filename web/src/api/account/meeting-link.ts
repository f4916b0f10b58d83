// Exchanges the personal link to a meeting for an access token to all of its votes.
import { api } from "../client";
import type { Schemas } from "../types";
import { openLink } from "./link-token";
import type { LinkAccess } from "./session";

export interface OpenedMeetingLink {
  grant: Schemas["MeetingAccess"];
  access: LinkAccess;
}

export async function openMeetingLink(
  body: Schemas["MeetingLink"],
  onFailure: (problem: unknown) => void,
  onRenewed: (grant: Schemas["MeetingAccess"]) => void,
): Promise<OpenedMeetingLink> {
  const exchange = (signal: AbortSignal) => api.post("/api/v1/meeting-links", { body, signal });
  const { grant, token } = await openLink(exchange, onFailure, onRenewed);
  const covered = [
    `meetings/${body.meetingId}`,
    "proposals/",
    `spaces/${grant.spaceId}/members`,
    "uploads/addresses",
    "pdfs",
  ];
  const covers = (address: string) => covered.some((path) => address.startsWith(`/api/v1/${path}`));
  return { grant, access: { voterId: grant.voter.id, covers, token } };
}
