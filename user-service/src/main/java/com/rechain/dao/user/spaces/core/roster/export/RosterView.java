package com.rechain.dao.user.spaces.core.roster.export;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One page of members that have a role other than {@code MEMBER}, and of former members, sorted by
 * id.
 *
 * @param next the {@code after} of the next page; null on the last one
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record RosterView(List<Entry> members, @Nullable UUID next) {
    public RosterView {
        members = List.copyOf(members);
    }

    /** A member; a former one if not {@code active}. */
    public record Entry(UUID userId, SpaceRole role, boolean active) {}
}
