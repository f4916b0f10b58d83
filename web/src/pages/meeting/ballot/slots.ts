/** The key ("slot") of a ballot: the vote's id, plus the giver's id if it is cast for a member who gave a proxy. */
export const slotOf = (voteId: string, giverId?: string) => (giverId ? `${voteId}:${giverId}` : voteId);

export function parseSlot(slot: string): { voteId: string; giverId: string | undefined } {
  const [voteId = "", giverId] = slot.split(":");
  return { voteId, giverId };
}
