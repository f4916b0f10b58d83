/** Names a ballot: the member's own by the id of its vote, and a separate one for a giver by both ids. */
export const slotOf = (voteId: string, giverId?: string) => (giverId ? `${voteId}:${giverId}` : voteId);

export function partsOf(slot: string): { voteId: string; giverId: string | undefined } {
  const [voteId = "", giverId] = slot.split(":");
  return { voteId, giverId };
}
