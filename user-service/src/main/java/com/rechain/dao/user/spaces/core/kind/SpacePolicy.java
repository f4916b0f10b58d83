package com.rechain.dao.user.spaces.core.kind;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.Nullable;

/** What a kind of space allows and how it treats members. The defaults apply to member spaces. */
public interface SpacePolicy extends KindSpecific {
    /** A feature that some kinds of space do not support. */
    enum Feature {
        MEMBER_WEIGHTS,
        CUSTOM_DECIMALS,
        DELEGATIONS,
        BALLOT_LINKS,
        MEMBERS_WITHOUT_EMAIL,
        RESTRICTED_ACCESS,
        PAST_WEIGHTS
    }

    /** Throws a {@code ProblemException} if this kind does not support the feature. */
    default void require(Feature feature) {}

    default void requireIf(boolean isRequested, Feature feature) {
        if (isRequested) {
            require(feature);
        }
    }

    /** Checks that a member may be given this weight. Null and 0 are always allowed. */
    default void requireAssignable(@Nullable Weight weight) {
        requireIf(weight != null && !weight.isZero(), Feature.MEMBER_WEIGHTS);
    }

    /** Whether the operator has configured everything that spaces of this kind need. */
    default boolean isAvailable() {
        return true;
    }

    default Weight founderWeight(WeightScale scale) {
        return new Weight(scale.one());
    }

    /** Whether each new member gets an entry in the weight ledger. */
    default boolean recordsJoinsInLedger() {
        return true;
    }

    /** Whether the overview of a space lists its owners and admins. */
    default boolean listsAdmins() {
        return false;
    }

    /** The policy of member spaces. */
    @ApplicationScoped
    class ForMembers implements SpacePolicy {}
}
