package com.rechain.dao.user.spaces.governance.rescaling;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** A change of the number of decimals that the weights of a space have. */
record DecimalsChange(UUID spaceId, WeightScale oldScale, int newDecimals, Instant effectiveAt) {
    /** The weight with the new decimals; empty if they cannot hold it. */
    Optional<Weight> convert(Weight weight) {
        return WeightScale.convert(weight.value(), oldScale.decimals(), newDecimals)
                .map(Weight::new);
    }

    /**
     * Builds the error for a weight that does not fit the new decimals.
     *
     * @param holder a machine-readable location of the weight: member, invitation or settings
     * @param subject a description of the weight, as the subject of the error message
     */
    ProblemException refusal(String holder, String subject) {
        boolean lowers = newDecimals < oldScale.decimals();
        String why =
                lowers
                        ? "%s has more than %d decimals. Change it first."
                                .formatted(subject, newDecimals)
                        : "%s would have more than %d digits. Choose fewer decimals."
                                .formatted(subject, WeightScale.MAX_DIGITS);
        return new ProblemException(
                UserProblem.WEIGHTS_DO_NOT_FIT
                        .with(why)
                        .because("weightDecimals", lowers ? "exact" : "size", why)
                        .and("holder", holder));
    }
}
