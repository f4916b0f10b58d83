package com.rechain.dao.user.spaces.core.space.founding;

import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import java.time.Instant;
import java.util.UUID;

/**
 * Gives a space that is founded from a template its first settings. It is an interface because the
 * package of the settings, which implements it, depends on this one.
 */
public interface FoundingSettings {
    /** Stores the settings in the current transaction. */
    void set(UUID spaceId, SpaceTemplate template, NewSpace values, UUID founder, Instant now);
}
