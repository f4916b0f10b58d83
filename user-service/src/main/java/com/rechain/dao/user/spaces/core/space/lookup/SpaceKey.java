package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.user.shared.text.Slug;
import java.util.Optional;
import java.util.UUID;

/** The id or slug that identifies a space in a request. No text is valid as both. */
public sealed interface SpaceKey {
    record ById(UUID id) implements SpaceKey {
        /** The text that {@link #parse} accepts. */
        @Override
        public String toString() {
            return id.toString();
        }
    }

    record BySlug(String slug) implements SpaceKey {
        /** The text that {@link #parse} accepts. */
        @Override
        public String toString() {
            return slug;
        }
    }

    /** Text that is neither an id nor a slug. */
    record Invalid() implements SpaceKey {}

    /** Parses a URL path segment. */
    static SpaceKey parse(String idOrSlug) {
        Optional<Slug> slug = Slug.parse(idOrSlug);
        if (slug.isPresent()) {
            return new BySlug(slug.get().text());
        }
        try {
            return idOrSlug.length() == 36 ? new ById(UUID.fromString(idOrSlug)) : new Invalid();
        } catch (IllegalArgumentException _) {
            return new Invalid();
        }
    }
}
