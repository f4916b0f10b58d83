package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/** Stores spaces in the primary database. */
@ApplicationScoped
class SpaceRepository implements PanacheRepositoryBase<Space, UUID> {
    Optional<Space> find(SpaceKey key) {
        return switch (key) {
            case SpaceKey.ById(UUID id) -> findByIdOptional(id);
            case SpaceKey.BySlug(String slug) -> find("slug", slug).firstResultOptional();
            case SpaceKey.Invalid() -> Optional.empty();
        };
    }
}
