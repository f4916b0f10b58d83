package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.facts.copy.SpaceTimeZones;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Copies a space's time zone from its governance events, so that mails show local times. */
@ApplicationScoped
public class GovernanceEventHandler implements EventHandler {
    private static final String CHANGED = "space.governance-changed.v1";

    private final SpaceTimeZones timeZones;
    private final EventPayloads payloads;

    GovernanceEventHandler(SpaceTimeZones timeZones, EventPayloads payloads) {
        this.timeZones = timeZones;
        this.payloads = payloads;
    }

    /** The fields that are read from the event. */
    record GovernanceFacts(
            @Nullable UUID spaceId, @Nullable Long version, @Nullable Settings settings) {}

    record Settings(@Nullable Voting voting) {}

    /** The voting settings, with the time zone in which votes end. */
    record Voting(@Nullable String timeZone) {}

    @Override
    public Set<String> types() {
        return Set.of(CHANGED);
    }

    @Override
    public void handle(Event event) {
        GovernanceFacts facts = payloads.read(event, GovernanceFacts.class);
        Voting voting = required(facts.settings(), "settings").voting();
        timeZones.store(
                required(facts.spaceId(), "spaceId"),
                required(facts.version(), "version"),
                voting == null ? null : voting.timeZone());
    }
}
