package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.DelegationPage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Edge;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Entry;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Flows;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.tally.power.Policy;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The members of a space at the start of a vote, with their delegations as flows of weight. Only
 * voters with a delegation are kept in memory, however large the electorate is.
 */
public final class MemberSource implements ElectorateSource {
    private final ElectorateApi users;
    private final FreezeLease lease;
    private final Box box;
    private final ElectorateAdjustments terms;
    private final int pageSize;
    private final ElectoratePage firstPage;
    private final VoteScale scale;
    private final List<FrozenInvitee> invitees;

    /** Reads the invitees and the first page of members, which has the scale of the weights. */
    public MemberSource(
            ElectorateApi users,
            FreezeLease lease,
            Box box,
            ElectorateAdjustments terms,
            int pageSize) {

        this.users = users;
        this.lease = lease;
        this.box = box;
        this.terms = terms;
        this.pageSize = pageSize;
        firstPage = read(null);
        scale =
                box.rules().oneMemberOneVote()
                        ? VoteScale.ofOneVoteEach(lease.fixedDecimals())
                        : VoteScale.of(lease.fixedDecimals(), firstPage);
        invitees = box.rules().inviteesEligible() ? readInvitees() : List.of();
    }

    @Override
    public WeightScale scale() {
        return scale.scale();
    }

    @Override
    public List<FrozenInvitee> invitees() {
        return invitees;
    }

    @Override
    public VoteRecord described(VoteRecord electorate) {
        return terms.described(electorate);
    }

    @Override
    public void copyTo(ElectorateSink sink) {
        FrozenFlows flows = flows(sink::keepLease);
        sink.writeFlows(flows.numbered());
        UUID after = null;
        do {
            sink.keepLease();
            ElectoratePage page = page(after);
            ElectoratePage scaled = scale.convert(page);
            terms.recordMembers(page, scaled);
            sink.writeVoters(flows.voters(terms.withoutExcluded(scaled), after));
            after = page.next();
        } while (after != null);
    }

    private FrozenFlows flows(Runnable keepLease) {
        if (box.rules().delegation().depth() == 0) {
            return FrozenFlows.NONE;
        }
        Map<UUID, List<Delegation>> inForce = new HashMap<>();
        if (terms.takesStandingDelegations() && !Boolean.FALSE.equals(firstPage.hasDelegations())) {
            // A second round begins at once, so members cannot delegate for it. Use the first
            // round's delegations, as they stand when the second round starts.
            Occasion vote = new Occasion(terms.firstRound().orElse(box.proposalId()), box.labels());
            inForce.putAll(vote.inForce(delegations(vote, keepLease)));
        }
        inForce.putAll(terms.proxies());
        return inForce.isEmpty() ? FrozenFlows.NONE : flows(inForce, keepLease);
    }

    private FrozenFlows flows(Map<UUID, List<Delegation>> inForce, Runnable keepLease) {

        Set<UUID> delegatorsAndDelegates = new HashSet<>(inForce.keySet());
        inForce.values()
                .forEach(some ->
                        some.forEach(edge -> delegatorsAndDelegates.add(edge.delegateId())));
        Map<UUID, BigInteger> own = new HashMap<>();
        // A cap is a share of all weight, which includes the invitees' weight.
        BigInteger total =
                invitees.stream()
                        .map(FrozenInvitee::weight)
                        .reduce(BigInteger.ZERO, BigInteger::add);
        UUID after = null;
        do {
            keepLease.run();
            ElectoratePage page = terms.withoutExcluded(scale.convert(page(after)));
            for (Entry entry : page.entries()) {
                BigInteger weight = new BigInteger(entry.weight());
                total = total.add(weight);
                if (delegatorsAndDelegates.contains(entry.userId())) {
                    own.put(entry.userId(), weight);
                }
            }
            after = page.next();
        } while (after != null);
        inForce.keySet().removeAll(terms.voidProxies(own.keySet(), users));
        return new FrozenFlows(Flows.of(own, inForce, Policy.of(box.rules().delegation(), total)));
    }

    private List<Delegation> delegations(Occasion vote, Runnable keepLease) {
        List<Delegation> all = new ArrayList<>();
        UUID after = null;
        do {
            keepLease.run();
            DelegationPage page =
                    users.delegations(
                            lease.spaceId(),
                            lease.weightsAsOf().toString(),
                            Objects.requireNonNull(vote.proposalId()),
                            vote.labels(),
                            after,
                            pageSize);
            page.delegations().forEach(edge -> all.add(delegation(edge)));
            after = page.next();
        } while (after != null);
        return all;
    }

    private List<FrozenInvitee> readInvitees() {
        List<ElectorateApi.Invitee> invited =
                users.invitees(lease.spaceId(), lease.weightsAsOf().toString());
        invited.forEach(terms::recordInvitee);
        return FrozenInvitee.of(invited.stream().map(scale::convert).toList());
    }

    private ElectoratePage page(@Nullable UUID after) {
        return after == null ? firstPage : read(after);
    }

    private ElectoratePage read(@Nullable UUID after) {
        return users.electorate(lease.spaceId(), lease.weightsAsOf().toString(), after, pageSize);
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
