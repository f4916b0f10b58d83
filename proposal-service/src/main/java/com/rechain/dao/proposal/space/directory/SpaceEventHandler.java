package com.rechain.dao.proposal.space.directory;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.proposal.space.SpaceReference;
import com.rechain.dao.proposal.space.SpaceVisibility;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores the spaces that the events of user-service announce. */
@ApplicationScoped
public class SpaceEventHandler implements EventHandler {
    private static final String CREATED = "space.created.v1";
    private static final String CHANGED = "space.settings-changed.v1";

    private final SpaceReferenceRepository references;
    private final jakarta.enterprise.event.Event<SpaceChanged> changed;
    private final jakarta.enterprise.event.Event<WeightDecimalsReported> decimals;
    private final EventPayloads payloads;

    SpaceEventHandler(
            SpaceReferenceRepository references,
            EventPayloads payloads,
            jakarta.enterprise.event.Event<SpaceChanged> changed,
            jakarta.enterprise.event.Event<WeightDecimalsReported> decimals) {
        this.references = references;
        this.payloads = payloads;
        this.changed = changed;
        this.decimals = decimals;
    }

    /** The fields that are read from both events. Only a change has a version. */
    record SpaceFacts(
            @Nullable UUID spaceId,
            @Nullable String slug,
            @Nullable String name,
            @Nullable SpaceVisibility visibility,
            @Nullable Long version,
            @Nullable String closedReason,
            @Nullable Integer weightDecimals) {
        SpaceReference reference() {
            if (spaceId == null || slug == null || name == null || visibility == null) {
                throw new PoisonEventException("it lacks spaceId, slug, name or visibility");
            }
            return new SpaceReference(
                    spaceId, slug, name, visibility, version == null ? 0 : version, closedReason);
        }
    }

    @Override
    public Set<String> types() {
        return Set.of(CREATED, CHANGED);
    }

    @Override
    public void handle(Event event) {
        SpaceFacts facts = payloads.read(event, SpaceFacts.class);
        SpaceReference space = facts.reference();
        switch (event.type()) {
            case CREATED -> references.add(space);
            case CHANGED -> references.change(space);
            default -> throw new IllegalArgumentException("Unexpected event type " + event.type());
        }
        changed.fire(new SpaceChanged(space.id()));
        if (facts.weightDecimals() != null) {
            decimals.fire(new WeightDecimalsReported(space.id(), facts.weightDecimals()));
        }
    }
}
