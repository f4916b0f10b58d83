package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.DelegationPage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Edge;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Entry;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Flows;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.tally.power.Policy;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the delegations at the start of a vote into flows of weight. Delegations and weights
 * come from user-service. Only voters with a delegation are kept in memory, however large the
 * electorate is. One resolver serves one attempt.
 */
final class FlowResolver {
    private final ElectorateApi users;
    private final ElectorateConfig config;
    private final @Nullable MeetingTerms meeting;
    private @Nullable ElectoratePage first;

    FlowResolver(ElectorateApi users, ElectorateConfig config, @Nullable MeetingTerms meeting) {
        this.meeting = meeting;
        this.users = users;
        this.config = config;
    }

    /**
     * All flows of a vote.
     *
     * @param invited the weight of the invitees, which is part of what a cap is a share of
     * @param keepLease called before each request to user-service: renews the lease, or throws if
     *     it is lost
     */
    FrozenFlows flows(
            Lease lease, Box box, VoteScale scale, BigInteger invited, Runnable keepLease) {
        if (box.rules().delegation().depth() == 0) {
            return FrozenFlows.NONE;
        }
        Map<UUID, List<Delegation>> inForce = new HashMap<>();
        if ((meeting == null || meeting.takesStandingDelegations())
                && !Boolean.FALSE.equals(stored(lease, null).hasDelegations())) {
            inForce.putAll(
                    new Occasion(box.proposalId(), box.labels())
                            .inForce(delegations(lease, box, keepLease)));
        }
        if (meeting != null) {
            inForce.putAll(meeting.proxies());
        }
        return inForce.isEmpty()
                ? FrozenFlows.NONE
                : flows(lease, box, scale, inForce, invited, keepLease);
    }

    private FrozenFlows flows(
            Lease lease,
            Box box,
            VoteScale scale,
            Map<UUID, List<Delegation>> inForce,
            BigInteger invited,
            Runnable keepLease) {
        Set<UUID> concerned = new HashSet<>(inForce.keySet());
        inForce.values().forEach(some -> some.forEach(edge -> concerned.add(edge.delegateId())));
        Map<UUID, BigInteger> own = new HashMap<>();
        BigInteger total = invited;
        UUID after = null;
        do {
            keepLease.run();
            ElectoratePage page = page(lease, scale, after);
            for (Entry entry : page.entries()) {
                BigInteger weight = new BigInteger(entry.weight());
                total = total.add(weight);
                if (concerned.contains(entry.userId())) {
                    own.put(entry.userId(), weight);
                }
            }
            after = page.next();
        } while (after != null);
        if (meeting != null) {
            inForce.keySet().removeAll(meeting.giversWithoutHolder(own.keySet(), users));
        }
        return new FrozenFlows(Flows.of(own, inForce, Policy.of(box.rules().delegation(), total)));
    }

    private List<Delegation> delegations(Lease lease, Box box, Runnable keepLease) {
        List<Delegation> all = new ArrayList<>();
        UUID after = null;
        do {
            keepLease.run();
            DelegationPage page =
                    users.delegations(
                            lease.spaceId(),
                            lease.takenAt().toString(),
                            box.proposalId(),
                            box.labels(),
                            after,
                            config.pageSize());
            page.delegations().forEach(edge -> all.add(delegation(edge)));
            after = page.next();
        } while (after != null);
        return all;
    }

    /** The invitees of a vote; none if its rules do not count them. */
    List<FrozenInvitee> invitees(Lease lease, Box box, VoteScale scale) {
        return box.rules().inviteesEligible()
                ? FrozenInvitee.of(
                        users.invitees(lease.spaceId(), lease.takenAt().toString()).stream()
                                .map(scale::convert)
                                .toList())
                : List.of();
    }

    /** The scale of a vote: that of its space at the start, unless {@code fixed} has decimals. */
    VoteScale scale(Lease lease, Box box, @Nullable Integer fixed) {
        return box.rules().oneMemberOneVote()
                ? VoteScale.ofOneVoteEach(fixed)
                : VoteScale.of(fixed, stored(lease, null));
    }

    /** A page of voters with their own weights. */
    ElectoratePage page(Lease lease, VoteScale scale, @Nullable UUID after) {
        ElectoratePage page = scale.convert(stored(lease, after));
        return meeting == null ? page : meeting.withoutExcluded(page);
    }

    /** Adds a meeting's exclusions, and the size of its journal, to the electorate's record. */
    VoteRecord described(VoteRecord electorate) {
        return meeting == null ? electorate : meeting.addTo(electorate);
    }

    /** The first page also tells the scale, and is asked for once. */
    private ElectoratePage stored(Lease lease, @Nullable UUID after) {
        if (after == null && first != null) {
            return first;
        }
        ElectoratePage page =
                users.electorate(
                        lease.spaceId(), lease.takenAt().toString(), after, config.pageSize());
        first = after == null ? page : first;
        return page;
    }

    private static Delegation delegation(Edge edge) {
        Scope scope =
                Scope.parse(edge.scope())
                        .orElseThrow(() ->
                                new IllegalStateException(
                                        "user-service sent an unknown delegation scope: "
                                                + edge.scope()));
        return new Delegation(edge.delegatorId(), edge.delegateId(), scope, edge.basisPoints());
    }
}
