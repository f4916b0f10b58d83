package com.rechain.dao.user.spaces.voting.electorate;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.voting.delegation.ScopeView;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The weight that a member delegates to others and receives from them directly. A proposal's rules
 * decide, when its vote starts, how far weight is passed on and how much one delegate may have.
 */
@Schema(name = "DelegatedPower")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DelegatedPower(
        @Schema(
                        examples = "40",
                        description = "From others, as long as they do not vote themselves")
                String received,
        @Schema(examples = "10", description = "The part of the own weight that is not delegated")
                String retained,
        List<Edge> givenTo,
        @Schema(description = "The largest delegations, at most 500") List<Edge> receivedFrom,
        @Schema(description = "Why nothing is received")
                @Nullable NothingReceived receivedZeroBecause) {
    private static final int MAX_LISTED = 500;

    @Schema(name = "DelegatedPowerEdge")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edge(
            @Schema(description = "The delegate, or in receivedFrom the delegator") UUID userId,
            ScopeView scope,
            int basisPoints,
            @Schema(examples = "40") String amount,
            Instant since,
            @Nullable Instant expiresAt,
            @Schema(description = "Why the amount is 0") @Nullable NoAmount zeroBecause) {

        BigInteger value() {
            return new BigInteger(amount);
        }
    }

    /** Why a delegation transfers no weight. */
    public enum NoAmount {
        /** The delegator has a delegation for a narrower scope, or for a topic that comes first. */
        NARROWER_DELEGATION,
        /** The delegation is for a different topic or proposal than the request names. */
        OTHER_SCOPE,
        /** The delegator has no weight. */
        NO_WEIGHT,
        /** The share is less than 1, and rounding gave the unit to a larger share. */
        ROUNDED_DOWN
    }

    /** Why the member receives no weight. */
    public enum NothingReceived {
        /** There is no live delegation to this member. */
        NO_DELEGATION,
        /** All delegations to this member have the amount 0. Each of them says why. */
        ALL_AMOUNT_TO_ZERO
    }

    static DelegatedPower of(Weight weight, List<Edge> given, List<Edge> received) {
        BigInteger sum = sum(received);
        NothingReceived nothing =
                received.isEmpty()
                        ? NothingReceived.NO_DELEGATION
                        : NothingReceived.ALL_AMOUNT_TO_ZERO;
        return new DelegatedPower(
                sum.toString(),
                weight.value().subtract(sum(given)).toString(),
                given,
                received.stream().limit(MAX_LISTED).toList(),
                sum.signum() == 0 ? nothing : null);
    }

    private static BigInteger sum(List<Edge> edges) {
        return edges.stream().map(Edge::value).reduce(BigInteger.ZERO, BigInteger::add);
    }
}
