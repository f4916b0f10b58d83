package com.rechain.dao.platform.trial;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes a note for every event. The title of the note can make it fail. */
@ApplicationScoped
public class NoteHandler implements EventHandler {
    public static final String TYPE = "note.written.v1";

    private final Notes notes;
    private final EventPayloads payloads;
    private final Map<UUID, AtomicInteger> calls = new ConcurrentHashMap<>();

    NoteHandler(Notes notes, EventPayloads payloads) {
        this.notes = notes;
        this.payloads = payloads;
    }

    /** The payload of an event. */
    public record Written(String title) {}

    /** How often {@code handle} was called for the event. */
    public int callsFor(UUID eventId) {
        return calls.getOrDefault(eventId, new AtomicInteger()).get();
    }

    @Override
    public Set<String> types() {
        return Set.of(TYPE);
    }

    @Override
    public void handle(Event event) {
        int call = calls.computeIfAbsent(event.id(), _ -> new AtomicInteger()).incrementAndGet();
        String title = payloads.read(event, Written.class).title();
        notes.add(event.aggregateId(), title);
        switch (title) {
            case "poison" -> throw new PoisonEventException("it says so itself");
            case "always fails" -> throw new IllegalStateException("a bug");
            case "fails twice" -> {
                if (call <= 2) {
                    throw new IllegalStateException("not yet");
                }
            }
            case "no majority seven times" -> {
                if (call <= 7) {
                    throw new IllegalStateException(
                            new SQLException(
                                    "Error on observer while running replication hook 'before_commit'.",
                                    "HY000",
                                    3100));
                }
            }
            default -> {}
        }
    }
}
