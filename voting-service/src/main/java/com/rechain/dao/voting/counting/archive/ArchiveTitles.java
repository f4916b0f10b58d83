package com.rechain.dao.voting.counting.archive;

import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Puts the space into the name of an archive's file, since the files within have only its id. */
@ApplicationScoped
public class ArchiveTitles {
    /** Leaves room for the title in the 55 characters of a download's name. */
    private static final int MAX_SPACE = 25;

    private final UserServiceClient users;

    ArchiveTitles(UserServiceClient users) {
        this.users = users;
    }

    /** Only the title while user-service is away. */
    public @Nullable String of(UUID spaceId, @Nullable String title) {
        if (!(users.space(spaceId) instanceof SpaceLookup.Known space)) {
            return title;
        }
        int[] letters = space.name().codePoints().limit(MAX_SPACE).toArray();
        return new String(letters, 0, letters.length)
                + " - "
                + Objects.requireNonNullElse(title, "");
    }
}
