package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Invitee;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.record.VoteRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Hooks by which a kind of vote, such as a meeting's, adjusts who may vote and who represents whom.
 * The defaults change nothing.
 */
public interface ElectorateAdjustments {
    /** The first round of a runoff or repeated vote. Called only if the space has delegations. */
    Optional<UUID> firstRound();

    default boolean takesStandingDelegations() {
        return true;
    }

    /** Delegations for this vote alone, by delegator. They replace standing delegations. */
    default Map<UUID, List<Delegation>> proxies() {
        return Map.of();
    }

    /** The delegators whose proxy is void, because the proxy holder has left the space. */
    default Set<UUID> voidProxies(Set<UUID> withWeight, ElectorateApi users) {
        return Set.of();
    }

    default ElectoratePage withoutExcluded(ElectoratePage page) {
        return page;
    }

    /** Called once for each page of members, with their weights in the space and in this vote. */
    default void recordMembers(ElectoratePage inSpace, ElectoratePage inVote) {}

    default void recordInvitee(Invitee invitee) {}

    /** Adds what was recorded to the electorate's record for the public log. */
    default VoteRecord described(VoteRecord electorate) {
        return electorate;
    }
}
