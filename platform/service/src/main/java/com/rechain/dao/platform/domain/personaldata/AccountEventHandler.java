package com.rechain.dao.platform.domain.personaldata;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Removes a closed account's personal data, and ends a suspended account's access. */
@ApplicationScoped
public class AccountEventHandler implements EventHandler {
    private static final String UPDATED = "user.updated.v1";
    private static final String SUSPENDED = "user.suspended.v1";

    // Only handles of closed accounts begin with this.
    private static final String CLOSED = "deleted-";

    private final List<PersonalDataRemoval> removals;
    private final EventPayloads payloads;

    AccountEventHandler(@All List<PersonalDataRemoval> removals, EventPayloads payloads) {
        this.removals = removals;
        this.payloads = payloads;
    }

    /** The fields that are read from both events. */
    record AccountFacts(@Nullable UUID userId, @Nullable String handle) {}

    @Override
    public Set<String> types() {
        return removals.isEmpty() ? Set.of() : Set.of(UPDATED, SUSPENDED);
    }

    @Override
    public void handle(Event event) {
        AccountFacts facts = payloads.read(event, AccountFacts.class);
        UUID userId = facts.userId();
        String handle = facts.handle();
        if (userId == null) {
            throw new PoisonEventException("it has no userId");
        }
        if (event.type().equals(SUSPENDED)) {
            removals.forEach(removal -> removal.endAccess(userId));
        } else if (handle != null && handle.startsWith(CLOSED)) {
            removals.forEach(removal -> removal.remove(userId));
        }
    }
}
