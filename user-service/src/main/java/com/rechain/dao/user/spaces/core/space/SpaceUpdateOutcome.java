package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;

/** The result of changing a space. */
public sealed interface SpaceUpdateOutcome {
    record Updated(SpaceView space) implements SpaceUpdateOutcome {}

    record Stale() implements SpaceUpdateOutcome {}

    record NotAllowed() implements SpaceUpdateOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements SpaceUpdateOutcome {}
}
