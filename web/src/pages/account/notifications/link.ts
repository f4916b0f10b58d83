import type { Schemas } from "../../../api/types";

export function notificationPath(notification: Schemas["Notification"]): string {
  const { kind, proposalId, commentId, spaceId } = notification;
  if (kind === "INVITED") {
    return "/spaces";
  }
  if (proposalId !== null) {
    return commentId === null ? `/p/${proposalId}` : `/p/${proposalId}#comment-${commentId}`;
  }
  if (spaceId === null) {
    return "/notifications";
  }
  if (kind === "TRUSTEE") {
    return `/s/${spaceId}/settings/trustees`;
  }
  if (kind === "MEMBERSHIP_CHANGED") {
    return `/s/${spaceId}/log?show=mine`;
  }
  return kind === "JOIN_REQUESTED" ? `/s/${spaceId}/settings/requests` : `/s/${spaceId}`;
}
