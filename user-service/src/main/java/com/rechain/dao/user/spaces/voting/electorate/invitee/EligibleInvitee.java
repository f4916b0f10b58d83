package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.user.spaces.core.weight.Weight;
import java.util.List;
import java.util.UUID;

/**
 * A person who is invited and not a member yet.
 *
 * @param invitationIds all open invitations of the person, newest first
 * @param weight the weight that the newest invitation offers
 * @param weightDecimals the decimals of that weight, which are the space's current ones
 */
public record EligibleInvitee(List<UUID> invitationIds, Weight weight, int weightDecimals) {
    public EligibleInvitee {
        invitationIds = List.copyOf(invitationIds);
    }
}
