package com.rechain.dao.user.spaces.core.space.founding;

import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;

/** The result of creating a space. */
public sealed interface SpaceCreateOutcome {
    record Created(SpaceView space) implements SpaceCreateOutcome {}

    record SlugTaken() implements SpaceCreateOutcome {}
}
