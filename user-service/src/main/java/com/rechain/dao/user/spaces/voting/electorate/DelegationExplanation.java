package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.user.spaces.voting.delegation.DelegationReads;
import com.rechain.dao.user.spaces.voting.delegation.DelegationRows;
import com.rechain.dao.user.spaces.voting.delegation.LiveDelegation;
import com.rechain.dao.user.spaces.voting.delegation.ScopeView;
import com.rechain.dao.user.spaces.voting.electorate.DelegatedPower.Edge;
import com.rechain.dao.user.spaces.voting.electorate.DelegatedPower.NoAmount;
import com.rechain.dao.user.spaces.voting.electorate.PowerReads.Query;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Explains how much weight each delegation from and to a member transfers, and why if it is none.
 */
final class DelegationExplanation {
    private DelegationExplanation() {}

    static List<Edge> given(Connection connection, Query query) throws SQLException {
        List<LiveDelegation> all =
                DelegationRows.givenBy(connection, query.spaceId(), query.accountId(), query.at());
        Map<LiveDelegation, BigInteger> amounts = DelegationReads.amounts(all, query.occasion());
        return all.stream()
                .map(live -> edge(live, live.delegation().delegateId(), amounts, query))
                .toList();
    }

    static List<Edge> received(Connection connection, Query query) throws SQLException {
        List<LiveDelegation> all =
                DelegationRows.byDelegatorsOf(
                        connection,
                        query.spaceId(),
                        query.accountId(),
                        query.occasion(),
                        query.at());
        Map<LiveDelegation, BigInteger> amounts = DelegationReads.amounts(all, query.occasion());
        return all.stream()
                .filter(live -> live.delegation().delegateId().equals(query.accountId()))
                .map(live -> edge(live, live.delegation().delegatorId(), amounts, query))
                .sorted(
                        Comparator.comparing(Edge::value)
                                .reversed()
                                .thenComparing(edge -> edge.userId().toString()))
                .toList();
    }

    private static Edge edge(
            LiveDelegation live, UUID other, Map<LiveDelegation, BigInteger> amounts, Query query) {
        Delegation delegation = live.delegation();
        BigInteger amount = amounts.getOrDefault(live, BigInteger.ZERO);
        return new Edge(
                other,
                ScopeView.of(delegation.scope()),
                delegation.basisPoints(),
                amount.toString(),
                live.since(),
                live.expiresAt(),
                amount.signum() > 0 ? null : zeroReason(live, amounts, query));
    }

    private static NoAmount zeroReason(
            LiveDelegation live, Map<LiveDelegation, BigInteger> amounts, Query query) {
        if (!query.occasion().scopes().contains(live.delegation().scope())) {
            return NoAmount.OTHER_SCOPE;
        }
        if (!amounts.containsKey(live)) {
            return NoAmount.NARROWER_DELEGATION;
        }
        return live.weight().isZero() ? NoAmount.NO_WEIGHT : NoAmount.ROUNDED_DOWN;
    }
}
