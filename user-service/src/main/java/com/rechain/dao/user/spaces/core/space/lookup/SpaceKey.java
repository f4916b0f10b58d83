package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.user.shared.text.Slug;
import java.util.Optional;
import java.util.UUID;

/** The id or slug that a request names a space by. No text can be both. */
public sealed interface SpaceKey {
    record ById(UUID id) implements SpaceKey {
        /** What {@link #parse} reads. */
        @Override
        public String toString() {
            return id.toString();
        }
    }

    record BySlug(String slug) implements SpaceKey {
        /** What {@link #parse} reads. */
        @Override
        public String toString() {
            return slug;
        }
    }

    /** Text that is neither an id nor a slug. */
    record Invalid() implements SpaceKey {}

    /** The key in a part of a URL. */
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
