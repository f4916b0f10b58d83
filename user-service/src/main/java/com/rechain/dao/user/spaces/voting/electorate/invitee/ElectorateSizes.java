package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.user.spaces.core.kind.KindSpecific;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;

/** Counts the people who could vote if a vote began now. */
public interface ElectorateSizes extends KindSpecific {
    ElectorateSizeView size(SpaceView space);
}
