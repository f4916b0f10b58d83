package com.rechain.dao.user.identity.session.ended;

import com.rechain.dao.platform.runtime.failure.Unavailability;
import com.rechain.dao.platform.security.AccessTokenVerifier;
import com.rechain.dao.platform.security.session.ChangedMembers;
import com.rechain.dao.platform.security.session.EndedSessionsSource;
import com.rechain.dao.platform.security.session.EndedSessionsUpdate;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.user.identity.token.AccessTokens;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lists the ended sessions, revoked program tokens and revoked ballot links whose access tokens
 * have not expired yet. Also lists recently changed memberships, which other services poll for in
 * the same request.
 */
@ApplicationScoped
public class RecentlyEndedSessions implements EndedSessionsSource {
    // The id of a program token or ballot link is the session id in its access tokens.
    private static final String SELECT_ENDED =
            "SELECT id, NULL FROM session WHERE revoked_at >= ?"
                    + " UNION ALL SELECT id, NULL FROM program_token WHERE revoked_at >= ?"
                    + " UNION ALL SELECT id, NULL FROM mail_link WHERE kind = 'BALLOT' AND revoked_at >= ?";

    /** The longest time between setting {@code revoked_at} and the commit of that transaction. */
    private static final Duration LONGEST_COMMIT = Duration.ofSeconds(30);

    /** How long one query result is shared among all polling services. */
    private static final long SHARED_NANOS = Duration.ofMillis(200).toNanos();

    /** Above this many changes, none are listed, and the services look up each membership. */
    private static final int MAX_CHANGES = 1_000;

    private final AtomicReference<@Nullable SharedQuery> shared = new AtomicReference<>();
    private final Primary primary;
    private final ReplicaReads replica;
    private final AccessTokens tokens;
    private final Clock clock;
    private final MemberChangeQuery memberChanges;

    RecentlyEndedSessions(
            Primary primary,
            ReplicaReads replica,
            AccessTokens tokens,
            Clock clock,
            MemberChangeQuery memberChanges) {
        this.memberChanges = memberChanges;
        this.primary = primary;
        this.replica = replica;
        this.tokens = tokens;
        this.clock = clock;
    }

    /** How long other processes must remember a session that ends now. */
    public Duration retention() {
        return tokens.lifetime().plus(AccessTokenVerifier.LEEWAY).plus(LONGEST_COMMIT);
    }

    /** An ended session or, if {@code changedAt} is set, an account with a changed membership. */
    private record Row(UUID id, @Nullable Instant changedAt) {}

    /** A query that concurrent callers share; {@code nanos} is when it started. */
    private record SharedQuery(long nanos, CompletableFuture<EndedSessionsResult> reading) {}

    private record EndedSessionsResult(
            long nanos, Instant asOf, List<UUID> sessions, List<ChangedMembers.Change> changes) {}

    /** Includes changed members, unless the primary is down or {@code since} is null or old. */
    @Override
    public EndedSessionsUpdate endedSince(@Nullable Instant since) {
        Instant now = clock.instant();
        if (since == null || since.isBefore(now.minus(ChangedMembers.HISTORY_LENGTH))) {
            return withoutMembers(since);
        }
        try {
            EndedSessionsResult reading = sharedReading();
            long ageMillis = Duration.ofNanos(System.nanoTime() - reading.nanos()).toMillis();
            return new EndedSessionsUpdate(
                    reading.asOf(),
                    retention().toSeconds(),
                    reading.sessions(),
                    reading.changes().size() > MAX_CHANGES
                            ? null
                            : new ChangedMembers(ageMillis, reading.changes()));
        } catch (IllegalStateException e) {
            if (!Unavailability.isCauseOf(e)) {
                throw e;
            }
            return withoutMembers(since);
        }
    }

    private EndedSessionsResult sharedReading() {
        SharedQuery mine = new SharedQuery(System.nanoTime(), new CompletableFuture<>());
        SharedQuery used =
                Objects.requireNonNull(
                        shared.updateAndGet(known ->
                                known == null || mine.nanos() - known.nanos() > SHARED_NANOS
                                        ? mine
                                        : known));
        try {
            if (used.equals(mine)) {
                mine.reading().completeAsync(this::read, Runnable::run);
            }
            return used.reading().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private EndedSessionsResult read() {
        long nanos = System.nanoTime();
        Instant now = clock.instant();
        Instant from = now.minus(ChangedMembers.HISTORY_LENGTH).minus(LONGEST_COMMIT);
        Sql both =
                Sql.of(SELECT_ENDED, from, from, from)
                        .add(" UNION ALL (")
                        .add(memberChanges.since(from, MAX_CHANGES + 1))
                        .add(")");
        List<UUID> sessions = new ArrayList<>();
        List<ChangedMembers.Change> changes = new ArrayList<>();
        for (Row row :
                both.list(
                        primary,
                        one -> new Row(Columns.id(one, 1), Columns.instantOrNull(one, 2)))) {
            Instant changedAt = row.changedAt();
            if (changedAt == null) {
                sessions.add(row.id());
            } else {
                changes.add(new ChangedMembers.Change(row.id(), changedAt));
            }
        }
        return new EndedSessionsResult(nanos, now, sessions, changes);
    }

    EndedSessionsUpdate withoutMembers(@Nullable Instant since) {
        Instant now = clock.instant();
        Instant oldest = now.minus(retention());
        Instant from = since == null ? oldest : since.minus(LONGEST_COMMIT);
        List<UUID> sessions = find(from.isBefore(oldest) ? oldest : from);
        return new EndedSessionsUpdate(now, retention().toSeconds(), sessions);
    }

    /** Reads the replica if the primary is down. No session can end then, so none is missing. */
    private List<UUID> find(Instant from) {
        SqlFunction<Connection, List<UUID>> query =
                c -> Sql.of(SELECT_ENDED, from, from, from).list(c, row -> Columns.id(row, "id"));
        try {
            return primary.call(query);
        } catch (IllegalStateException e) {
            if (!Unavailability.isCauseOf(e)) {
                throw e;
            }
            return replica.read(0, query).value();
        }
    }
}
