package com.rechain.dao.user.spaces.voting.delegation.ranking;

import com.rechain.dao.user.spaces.core.kind.KindSpecific;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the delegates of a space and the weight that they receive. */
public interface Delegates extends KindSpecific {
    /** The delegates who receive the most weight, in descending order. */
    List<DelegateView> top(
            SpaceView space, @Nullable UUID proposalId, @Nullable String topic, int limit);

    DelegateView find(SpaceView space, UUID accountId);
}
