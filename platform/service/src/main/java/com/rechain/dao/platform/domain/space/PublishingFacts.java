package com.rechain.dao.platform.domain.space;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.WeightScale;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts that decide whether a user may publish a proposal, as user-service knows them.
 *
 * @param role null if the user is not a member
 * @param weight the user's own weight in decimal digits, plus delegated weight in a token space;
 *     null if the settings require none
 * @param refusedChanges the changes of settings in the proposal that user-service would refuse
 * @param closedReason why operators of the platform have closed the space; null if it is open
 * @param mostOpenProposals how many proposals of the space can be undecided at the same time; null
 *     means any number
 * @param leastTotalWeight a lower bound of the weight of all members; null unless the vote is
 *     secret
 * @param token the rule of the space's ERC-20 token; null if members have the weights
 * @param tokenProblem a message that says why the token holders cannot vote now; null if they can
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PublishingFacts(
        @Nullable SpaceRole role,
        @Nullable String weight,
        SpaceSettings settings,
        List<RefusedChange> refusedChanges,
        @Nullable String closedReason,
        @Nullable Integer mostOpenProposals,
        @Nullable Integer weightDecimals,
        @Nullable String weightUnit,
        @Nullable String leastTotalWeight,
        @Nullable JsonNode token,
        @Nullable String tokenProblem) {

    public PublishingFacts {
        // Jackson reads a JSON null as a node.
        token = token == null || token.isNull() ? null : token;
    }

    /**
     * A change that user-service would refuse.
     *
     * @param index its position among the changes of settings, counted from 0
     * @param why the reason, in words for the author
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record RefusedChange(int index, String why) {}

    public WeightScale scale() {
        return new WeightScale(weightDecimals == null ? 0 : weightDecimals, weightUnit);
    }

    public Membership membership() {
        return role == null ? new Membership.NotMember() : new Membership.Member(role);
    }

    /** The own weight; 0 if the settings require none. */
    public BigInteger ownWeight() {
        return weight == null ? BigInteger.ZERO : new BigInteger(weight);
    }
}
