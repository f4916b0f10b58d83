package com.rechain.dao.tally.verify.meeting;

import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.verify.statement.Share;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Selects groups of members in a meeting's vote, and sums their weight. */
record VoteMemberGroups(MeetingVote vote) {

    Set<UUID> where(Predicate<UUID> isMeant) {
        return vote.own().keySet().stream().filter(isMeant).collect(Collectors.toSet());
    }

    /** These people, plus the members they represent by proxy who have no ballot. */
    Set<UUID> withGivers(Collection<UUID> people) {
        Set<UUID> holders = Set.copyOf(people);
        Set<UUID> all = new HashSet<>(holders);
        for (Flow flow : vote.flows()) {
            if (holders.contains(flow.targetId()) && !vote.voters().contains(flow.ownerId())) {
                all.add(flow.ownerId());
            }
        }
        return all;
    }

    /** Filters the people to those whose weight was not cast. */
    Set<UUID> uncounted(Set<UUID> people) {
        Set<UUID> rest = new HashSet<>(people);
        rest.removeAll(withGivers(vote.voters()));
        return rest;
    }

    Share weigh(Set<UUID> members) {
        return members.stream()
                .map(id -> vote.own().getOrDefault(id, BigInteger.ZERO))
                .map(own -> new Share(own, own.signum()))
                .reduce(Share.NONE, Share::plus);
    }
}
