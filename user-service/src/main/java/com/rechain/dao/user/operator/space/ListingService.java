package com.rechain.dao.user.operator.space;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.audit.AuditKind;
import com.rechain.dao.user.shared.audit.AuditLog;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.SpaceSizes;
import com.rechain.dao.user.spaces.core.space.lookup.Placement;
import com.rechain.dao.user.spaces.core.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceToken;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sets the placement of spaces on the start page, and marks an ERC-20 token's official space. */
@ApplicationScoped
class ListingService {
    private static final String LOCK_SPACES_OF_TOKEN =
            "SELECT id FROM space WHERE token_contract = ? AND token_chain_id = ? FOR UPDATE";
    private static final String OTHER_ORGANISATIONS =
            "SELECT space_id FROM space_listing WHERE placement = 2 AND space_id <> ? FOR UPDATE";
    private static final String PLACE =
            "UPDATE space_listing SET placement = ? WHERE space_id = ? AND placement <> ?";

    private final SpaceService spaces;
    private final SpaceSizes sizes;
    private final Primary primary;
    private final Invalidations invalidations;
    private final AuditLog log;

    ListingService(
            SpaceService spaces,
            SpaceSizes sizes,
            Primary primary,
            Invalidations invalidations,
            AuditLog log) {
        this.spaces = spaces;
        this.sizes = sizes;
        this.primary = primary;
        this.invalidations = invalidations;
        this.log = log;
    }

    /**
     * Updates the listing. An ERC-20 token has one official space, and the platform one {@link
     * Placement#ORGANISATION}, so the previous space loses that status.
     */
    @Transactional
    void set(UUID operatorId, PlatformSpaceView space, ListingRequest request) {
        if (request.official()) {
            spacesOf(space.token())
                    .forEach(id -> setOfficial(operatorId, id, id.equals(space.id())));
        } else {
            setOfficial(operatorId, space.id(), false);
        }
        if (request.placement() == Placement.ORGANISATION) {
            Sql.of(OTHER_ORGANISATIONS, space.id())
                    .ids(primary)
                    .forEach(id -> setPlacement(operatorId, id, Placement.BY_SIZE));
        }
        // Counting the members creates the listing row if the space is new.
        sizes.recount(space.id());
        setPlacement(operatorId, space.id(), request.placement());
        invalidations.afterCommit(List.of(PublicSpaceCache.LIST));
    }

    private List<UUID> spacesOf(@Nullable SpaceToken token) {
        if (token == null) {
            throw new ProblemException(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("Only a space with a token can be official.")
                            .because(
                                    "official",
                                    "token",
                                    "must be false for a space without a token"));
        }
        return Sql.of(LOCK_SPACES_OF_TOKEN, token.contract(), token.chainId()).ids(primary);
    }

    private void setOfficial(UUID operatorId, UUID spaceId, boolean official) {
        if (spaces.markOfficial(spaceId, official)) {
            audit(operatorId, spaceId, Map.of("official", String.valueOf(official)));
        }
    }

    private void setPlacement(UUID operatorId, UUID spaceId, Placement placement) {
        Sql update = Sql.of(PLACE, placement.level(), spaceId, placement.level());
        if (update.update(primary) == 1) {
            audit(operatorId, spaceId, Map.of("placement", placement.name()));
        }
    }

    private void audit(UUID operatorId, UUID spaceId, Map<String, String> details) {
        log.add(
                AuditKind.LISTING_CHANGED,
                operatorId,
                AuditLog.Subject.space(spaceId),
                null,
                details);
    }
}
