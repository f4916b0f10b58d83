package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.id.Ids;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * An invited person in an electorate.
 *
 * @param id stands for the person in the Merkle tree; it is new for each vote
 */
public record FrozenInvitee(UUID id, BigInteger weight, List<UUID> invitationIds) {
    /** Gives each invitee an id. The result is sorted by these ids. */
    static List<FrozenInvitee> of(List<ElectorateApi.Invitee> invitees) {
        // Shuffle first: ids grow with time, so their order would reveal who each invitee is.
        List<ElectorateApi.Invitee> shuffled = new ArrayList<>(invitees);
        Collections.shuffle(shuffled, new SecureRandom());
        return shuffled.stream()
                .map(one ->
                        new FrozenInvitee(
                                Ids.next(), new BigInteger(one.weight()), one.invitationIds()))
                .sorted(Comparator.comparing(invitee -> invitee.id().toString()))
                .toList();
    }
}
