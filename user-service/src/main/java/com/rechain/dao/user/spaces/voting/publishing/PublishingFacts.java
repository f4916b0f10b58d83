package com.rechain.dao.user.spaces.voting.publishing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.governance.settings.SettingsView;
import com.rechain.dao.user.spaces.governance.settings.content.TokenSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts that proposal-service needs to decide whether a user may publish a proposal.
 *
 * @param role null if the user is not a member
 * @param weight null if the settings require no weight of this user
 * @param refusedChanges the changes of settings that would be refused now
 * @param closedReason why operators have closed the space; null if it is open
 * @param mostOpenProposals how many proposals of the space can be undecided at the same time
 * @param leastTotalWeight a lower bound of the total weight; null unless the vote is secret
 * @param token the ERC-20 token rule that every vote of a token space gets
 * @param tokenProblem a human-readable reason why the token allows no vote now
 */
public record PublishingFacts(
        @Nullable SpaceRole role,
        @Nullable Weight weight,
        SettingsView settings,
        List<RefusedChange> refusedChanges,
        @Nullable String closedReason,
        int mostOpenProposals,
        int weightDecimals,
        @Nullable String weightUnit,
        @Nullable String leastTotalWeight,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TokenSettings token,
        @Nullable String tokenProblem) {

    /**
     * A change that would be refused.
     *
     * @param index the position in {@link PublishingQuestion#changes}, counted from 0
     * @param why a human-readable reason
     */
    public record RefusedChange(int index, String why) {}
}
