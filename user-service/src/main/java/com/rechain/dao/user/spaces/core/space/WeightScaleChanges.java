package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.platform.domain.weight.WeightScale;
import java.time.Instant;
import java.util.UUID;

/**
 * Converts the weights of a space when its decimals change. It is an interface because the package
 * that implements it depends on this one.
 */
public interface WeightScaleChanges {
    /** Records the scale of a new space. */
    void open(UUID spaceId, WeightScale scale, Instant now);

    /**
     * Converts all weights of a space in the current transaction, preserving their amounts.
     *
     * @throws ProblemException with the cause, if that is not possible
     */
    void change(UUID spaceId, WeightScale from, WeightScale to, UUID editor);
}
