package com.rechain.dao.media.upkeep.intake;

import com.rechain.dao.media.storage.space.KnownSpace;
import com.rechain.dao.media.storage.space.KnownSpaceRows;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the visibility, logo and cover of a space. Once it is private, its files are served only
 * at signed URLs.
 */
@ApplicationScoped
public class SpaceEventHandler implements EventHandler {
    private final KnownSpaceRows spaces;
    private final EventPayloads payloads;

    SpaceEventHandler(KnownSpaceRows spaces, EventPayloads payloads) {
        this.spaces = spaces;
        this.payloads = payloads;
    }

    /** The fields that are read from both events. */
    record SpaceFacts(
            @Nullable UUID spaceId,
            @Nullable String visibility,
            @Nullable String closedReason,
            @Nullable String logo,
            @Nullable String cover,
            @Nullable Instant createdAt,
            @Nullable Instant changedAt) {}

    @Override
    public Set<String> types() {
        return Set.of("space.created.v1", "space.settings-changed.v1");
    }

    @Override
    public void handle(Event event) {
        SpaceFacts facts = payloads.read(event, SpaceFacts.class);
        UUID spaceId = facts.spaceId();
        String visibility = facts.visibility();
        Instant asOf = facts.changedAt() == null ? facts.createdAt() : facts.changedAt();
        if (spaceId == null || visibility == null || asOf == null) {
            throw new PoisonEventException(
                    "it does not tell which space, who sees it or since when");
        }
        spaces.store(
                KnownSpace.of(
                        spaceId,
                        visibility,
                        facts.closedReason() != null,
                        facts.logo(),
                        facts.cover()),
                asOf);
    }
}
