package com.rechain.dao.user.spaces.voting.delegation;

import com.rechain.dao.tally.power.Apportionment;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A delegation that has not expired, and whose delegator and delegate are still members. A narrower
 * one of the same delegator may take precedence.
 *
 * @param weight the delegator's own weight at the queried instant
 */
public record LiveDelegation(
        Delegation delegation, Weight weight, Instant since, @Nullable Instant expiresAt) {

    /**
     * The weight that each delegation transfers.
     *
     * @param given all delegations of one member for one scope
     */
    static Map<LiveDelegation, BigInteger> amounts(List<LiveDelegation> given) {
        LiveDelegation any = given.getFirst();
        List<BigInteger> parts =
                Apportionment.parts(
                        any.delegation().delegatorId(),
                        any.weight().value(),
                        given.stream().map(LiveDelegation::delegation).toList());
        Map<LiveDelegation, BigInteger> amounts = new LinkedHashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            amounts.put(given.get(i), parts.get(i));
        }
        return amounts;
    }
}
