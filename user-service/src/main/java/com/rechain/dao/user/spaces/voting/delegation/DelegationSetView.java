package com.rechain.dao.user.spaces.voting.delegation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Scope;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The delegations of a member for one scope. */
@Schema(name = "DelegationSet")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DelegationSetView(
        ScopeView scope, List<Part> delegates, Instant since, @Nullable Instant expiresAt) {

    /** A delegate, and the weight that this delegate gets. */
    @Schema(name = "DelegationPart")
    public record Part(
            UUID delegateId,
            @Schema(examples = "5000", description = "Hundredths of a percent") int basisPoints,
            @Schema(
                            examples = "125",
                            description =
                                    "How much of my current weight this delegate gets if these delegations count."
                                            + " Weights are whole numbers. Units that are left over by rounding go to"
                                            + " the largest remainders")
                    String amount) {}

    /** Groups the delegations of one member by scope. */
    static List<DelegationSetView> of(List<LiveDelegation> given) {
        Map<Scope, List<LiveDelegation>> sets = new LinkedHashMap<>();
        for (LiveDelegation live : given) {
            sets.computeIfAbsent(live.delegation().scope(), _ -> new ArrayList<>()).add(live);
        }
        return sets.values().stream().map(DelegationSetView::set).toList();
    }

    private static DelegationSetView set(List<LiveDelegation> given) {
        LiveDelegation any = given.getFirst();
        return new DelegationSetView(
                ScopeView.of(any.delegation().scope()),
                LiveDelegation.amounts(given).entrySet().stream()
                        .map(entry -> part(entry.getKey().delegation(), entry.getValue()))
                        .toList(),
                any.since(),
                any.expiresAt());
    }

    private static Part part(Delegation delegation, BigInteger amount) {
        return new Part(delegation.delegateId(), delegation.basisPoints(), amount.toString());
    }
}
