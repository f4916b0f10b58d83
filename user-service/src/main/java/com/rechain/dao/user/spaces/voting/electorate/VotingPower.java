package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.user.spaces.core.kind.KindSpecific;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;

/** Reads the voting power of one account. */
public interface VotingPower extends KindSpecific {
    /** With {@code explain}, the answer also has the reasons, if this kind of space has any. */
    PowerView power(SpaceView space, PowerReads.Query query, boolean explain);
}
