package com.rechain.dao.voting.box.space;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The visibility in space.created.v1 and space.settings-changed.v1.
 *
 * @param version the version of the settings; null when the space is created
 */
record SpaceVisibilityEvent(UUID spaceId, String visibility, @Nullable Long version) {}
