package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.copy.Spaces;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.domain.space.SpaceRole;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores the names of spaces. */
@ApplicationScoped
public class SpaceEventHandler implements EventHandler {
    private static final String CREATED = "space.created.v1";
    private static final String CHANGED = "space.settings-changed.v1";

    private final Spaces spaces;
    private final Members members;
    private final EventPayloads payloads;

    SpaceEventHandler(Spaces spaces, Members members, EventPayloads payloads) {
        this.spaces = spaces;
        this.members = members;
        this.payloads = payloads;
    }

    /** The fields that are read from both events. */
    record SpaceFacts(
            @Nullable UUID spaceId,
            @Nullable String slug,
            @Nullable String name,
            @Nullable UUID ownerId,
            @Nullable Long version) {
        SpaceName space() {
            return new SpaceName(
                    required(spaceId, "spaceId"), required(slug, "slug"), required(name, "name"));
        }
    }

    @Override
    public Set<String> types() {
        return Set.of(CREATED, CHANGED);
    }

    @Override
    public void handle(Event event) {
        SpaceFacts facts = payloads.read(event, SpaceFacts.class);
        SpaceName space = facts.space();
        switch (event.type()) {
            case CREATED -> {
                spaces.recordFounded(space);
                members.store(
                        space.id(),
                        required(facts.ownerId(), "ownerId"),
                        SpaceRole.OWNER.name(),
                        true);
            }
            case CHANGED -> spaces.store(space, required(facts.version(), "version"));
            default -> throw new IllegalArgumentException("Unexpected event type " + event.type());
        }
    }
}
