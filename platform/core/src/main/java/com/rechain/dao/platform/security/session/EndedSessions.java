package com.rechain.dao.platform.security.session;

import com.rechain.dao.platform.telemetry.OutageLog;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The sessions that ended before their access tokens expire. They are kept in memory, so a request
 * costs one look-up, and are refreshed every {@link #REFRESH}. If the source does not answer, the
 * known ones are kept. Safe for use by many threads.
 */
public final class EndedSessions implements AutoCloseable {
    /**
     * The polling interval. An ended session is known here after at most this time plus one
     * request, or two if the first fails.
     */
    public static final Duration REFRESH = Duration.ofSeconds(1);

    private final EndedSessionsSource source;
    private final OutageLog outage = new OutageLog(EndedSessions.class, "fetch the ended sessions");
    private final ScheduledExecutorService refresher =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("ended-sessions").factory());

    /** Each session with the time, by {@link System#nanoTime}, after which it can be forgotten. */
    private final Map<UUID, Long> ended = new ConcurrentHashMap<>();

    private volatile boolean loaded;
    private volatile ObjLongConsumer<ChangedMembers> membersObserver = (_, _) -> {};
    private @Nullable Instant asOf;
    private boolean failing;

    public EndedSessions(EndedSessionsSource source) {
        this.source = source;
    }

    public void start() {
        refresher.execute(this::refreshAndRepeat);
    }

    /** All processes poll on the full second, so that user-service needs only one query. */
    private void refreshAndRepeat() {
        refresh();
        long pause = REFRESH.toMillis() - System.currentTimeMillis() % REFRESH.toMillis();
        refresher.schedule(this::refreshAndRepeat, pause, TimeUnit.MILLISECONDS);
    }

    /** Sets the observer of changed members. It also gets the request's {@link System#nanoTime}. */
    public void observeMembers(ObjLongConsumer<ChangedMembers> observer) {
        membersObserver = observer;
    }

    /**
     * Whether the source has answered at least once. Before that, sessions that have ended may be
     * missing.
     */
    public boolean loaded() {
        return loaded;
    }

    public boolean contains(UUID sessionId) {
        return ended.containsKey(sessionId);
    }

    /** Adds ended sessions at once, without waiting for the next refresh. */
    public void add(Collection<UUID> sessions, Duration keep) {
        long until = System.nanoTime() + keep.toNanos();
        sessions.forEach(session -> ended.put(session, until));
    }

    @Override
    public void close() {
        refresher.shutdownNow();
        source.close();
    }

    private void refresh() {
        boolean failedBefore = failing;
        fetch();
        if (failing && !failedBefore) {
            // Retry once, because another instance may respond.
            fetch();
        }
        long now = System.nanoTime();
        ended.values().removeIf(until -> now - until >= 0);
    }

    private void fetch() {
        try {
            long askedAt = System.nanoTime();
            EndedSessionsUpdate found = source.endedSince(asOf);
            add(found.sessions(), Duration.ofSeconds(found.keepSeconds()));
            asOf = found.asOf();
            loaded = true;
            failing = false;
            outage.succeeded();
            ChangedMembers members = found.members();
            if (members != null) {
                membersObserver.accept(members, askedAt);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            // An exception that leaves this method would end the schedule.
            failing = true;
            outage.failed(e.toString());
        }
    }
}
