package com.rechain.dao.voting.counting.archive;

import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Adds the space's name to an archive's file name, since the contents have only its id. */
@ApplicationScoped
public class ArchiveTitles {
    /** Leaves room for the title in the 55 characters of a download's name. */
    private static final int MAX_SPACE_NAME_LENGTH = 25;

    private final UserServiceClient users;

    ArchiveTitles(UserServiceClient users) {
        this.users = users;
    }

    /** The space's name and the title; only the title if user-service is down. */
    public @Nullable String withSpaceName(UUID spaceId, @Nullable String title) {
        if (!(users.space(spaceId) instanceof SpaceLookup.Known space)) {
            return title;
        }
        int[] letters = space.name().codePoints().limit(MAX_SPACE_NAME_LENGTH).toArray();
        return new String(letters, 0, letters.length)
                + " - "
                + Objects.requireNonNullElse(title, "");
    }
}
