package com.rechain.dao.notification.facts.copy;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores the published proposals, with their voting and reminder times. */
@ApplicationScoped
public class Proposals {

    private static final String COLUMNS =
            "SELECT id, space_id, author_id, number, title, phase, started_at, ends_at, meeting_form, by_token FROM proposal ";
    private static final String ADD =
            """
            INSERT IGNORE INTO proposal (id, space_id, author_id, number, title, phase, ends_at, meeting_form)
            VALUES (?, ?, ?, ?, ?, 'PUBLISHED', ?, ?)\
            """;
    private static final String ADD_EARLIER =
            """
            INSERT IGNORE INTO proposal (id, space_id, author_id, number, title, phase, started_at, ends_at, remind_at, meeting_form)
            VALUES \
            """;
    private static final String EARLIER_VALUES = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String BY_TOKEN = "UPDATE proposal SET by_token = TRUE WHERE id = ?";
    private static final String OPEN =
            """
            UPDATE proposal SET phase = 'OPEN', started_at = ?, remind_at = ?
            WHERE id = ? AND phase = 'PUBLISHED'\
            """;
    // Once the reminder is sent, moving the end does not plan another one.
    private static final String MOVE_END =
            """
            UPDATE proposal SET ends_at = ?, remind_at = CASE WHEN remind_at IS NULL THEN NULL ELSE ? END
            WHERE id = ? AND phase <> 'OVER'\
            """;
    private static final String CLOSE =
            "UPDATE proposal SET phase = 'OVER', remind_at = NULL WHERE id = ?";
    private static final String DUE =
            "WHERE remind_at <= ? ORDER BY remind_at LIMIT ? FOR UPDATE SKIP LOCKED";
    private static final String REMIND_NEXT = "UPDATE proposal SET remind_at = ? WHERE id = ?";
    private static final String MARK_REMINDED =
            "UPDATE proposal SET reminded_at = ? WHERE id = ? AND (reminded_at IS NULL OR reminded_at <= ?)";
    private static final String REMINDED_AT =
            "SELECT reminded_at FROM proposal WHERE id = ? AND reminded_at IS NOT NULL";

    private static final String ANY_DUE = "SELECT 1 FROM proposal WHERE remind_at <= ?";

    /** Caches the ids of stored proposals. Proposals are never deleted. */
    private final Cache<UUID, Boolean> stored = Caffeine.newBuilder().maximumSize(10_000).build();

    private final Primary primary;

    Proposals(Primary primary) {
        this.primary = primary;
    }

    /** Stores a proposal that was just published. */
    public void add(
            UUID id,
            UUID spaceId,
            UUID authorId,
            long number,
            String title,
            Instant endsAt,
            @Nullable MeetingForm meetingForm) {
        Sql.of(ADD, id, spaceId, authorId, number, title, endsAt, meetingForm).update(primary);
    }

    /** Adds proposals that are older than this service. Known proposals stay as they are. */
    public void add(List<BackfilledProposal> proposals) {
        if (proposals.isEmpty()) {
            return;
        }
        Sql insert = Sql.of(ADD_EARLIER);
        String separator = "";
        for (BackfilledProposal earlier : proposals) {
            KnownProposal one = earlier.proposal();
            insert.add(separator)
                    .add(EARLIER_VALUES, one.id(), one.spaceId(), one.authorId(), one.number())
                    .with(one.title(), one.phase(), one.startedAt(), one.endsAt())
                    .with(earlier.remindAt(), one.meetingForm());
            separator = ", ";
        }
        insert.update(primary);
    }

    /** Records that token holders vote. A backfill may have stored the proposal already. */
    public void markByToken(UUID id) {
        Sql.of(BY_TOKEN, id).update(primary);
    }

    /** Records that voting has begun, and plans the reminder. */
    public void open(KnownProposal proposal, Instant startedAt, Instant now) {
        Sql.of(
                        OPEN,
                        startedAt,
                        proposal.kind().sends(VoteMessage.REMINDER)
                                ? ReminderTime.first(startedAt, proposal.endsAt(), now)
                                : null,
                        proposal.id())
                .update(primary);
    }

    public void moveEnd(KnownProposal proposal, Instant endsAt) {
        Instant startedAt = proposal.startedAt();
        Instant remindAt =
                startedAt == null ? null : ReminderTime.first(startedAt, endsAt, startedAt);
        Sql.of(MOVE_END, endsAt, remindAt, proposal.id()).update(primary);
    }

    public void close(UUID id) {
        Sql.of(CLOSE, id).update(primary);
    }

    /**
     * Claims the proposals whose reminder is due, and schedules their next reminder, if any. The
     * caller decides in the same transaction whether to send this one.
     */
    public List<KnownProposal> takeDueReminders(Instant now, int limit) {
        return primary.call(connection -> {
            List<KnownProposal> due =
                    Sql.of(COLUMNS).add(DUE, now, limit).list(connection, Proposals::proposal);
            for (KnownProposal proposal : due) {
                Sql.of(REMIND_NEXT)
                        .with(
                                ReminderTime.regularIfUpcoming(proposal, now).orElse(null),
                                proposal.id())
                        .update(connection);
            }
            return due;
        });
    }

    /**
     * Records a reminder. Returns false, and changes nothing, if the last one was less than {@code
     * pause} ago.
     */
    public boolean markReminded(UUID id, Instant now, Duration pause) {
        return Sql.of(MARK_REMINDED, now, id, now.minus(pause)).update(primary) == 1;
    }

    /** When the voters were last reminded; empty if they never were. */
    public Optional<Instant> remindedAt(UUID id) {
        return Sql.of(REMINDED_AT, id).first(primary, row -> Columns.instant(row, 1));
    }

    /** Builds a query that returns a row if any reminder is due. */
    public static List<Sql> anyDueReminder(Instant now) {
        return List.of(Sql.of(ANY_DUE, now));
    }

    /** Whether this service knows the proposal. Must not be called in a transaction. */
    public boolean isStored(UUID id) {
        if (stored.getIfPresent(id) == null && find(id).isPresent()) {
            cacheAsStored(id);
        }
        return stored.getIfPresent(id) != null;
    }

    /** Caches that the proposal is stored. Call this only after the commit. */
    public void cacheAsStored(UUID id) {
        stored.put(id, true);
    }

    public Optional<KnownProposal> find(UUID id) {
        return Sql.of(COLUMNS).add("WHERE id = ?", id).first(primary, Proposals::proposal);
    }

    /** The requested proposals that this service knows, by id. */
    public Map<UUID, KnownProposal> find(Collection<UUID> ids) {
        return primary.call(connection -> find(connection, ids));
    }

    /** Like {@link #find(Collection)}, from a primary or a replica. */
    public static Map<UUID, KnownProposal> find(Connection connection, Collection<UUID> ids)
            throws SQLException {
        if (ids.isEmpty()) {
            return Map.of();
        }
        return Sql.of(COLUMNS)
                .add("WHERE id IN ")
                .inList(ids)
                .list(connection, Proposals::proposal)
                .stream()
                .collect(Collectors.toMap(KnownProposal::id, Function.identity()));
    }

    private static KnownProposal proposal(ResultSet row) throws SQLException {
        String form = row.getString("meeting_form");
        return new KnownProposal(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                Columns.id(row, "author_id"),
                row.getLong("number"),
                row.getString("title"),
                VotePhase.valueOf(row.getString("phase")),
                Columns.instantOrNull(row, "started_at"),
                Columns.instant(row, "ends_at"),
                form == null ? null : MeetingForm.valueOf(form),
                row.getBoolean("by_token"));
    }
}
