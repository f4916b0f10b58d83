package com.rechain.dao.proposal.meeting.reading;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Lists meetings, the newest first. The first page of each space is cached. */
@Startup
@ApplicationScoped
public class MeetingListReads {

    /** The largest page size plus one, to detect whether more follow. */
    private static final int ROWS = 101;

    private static final int BYTES_OF_A_ROW = 600;

    /** Limited because each space that is not cached needs its own query. */
    private static final int MAX_CACHED_SPACES = 10;

    /** How long after its planned end a meeting still counts as in progress. */
    private static final Duration OVERRUN = Duration.ofDays(1);

    static final Comparator<MeetingSummary> NEWEST_FIRST =
            Comparator.comparing(
                    meeting -> Ids.toBytes(meeting.id()), (a, b) -> Arrays.compareUnsigned(b, a));

    private static final String COLUMNS =
            "SELECT id, space_id, state, title, form, starts_at, ends_at, place, rehearsal FROM meeting";

    private final TieredCache<UUID, SpaceMeetingLists> cache;
    private final ReplicaReads reads;
    private final Freshness freshness;
    private final Clock clock;

    MeetingListReads(
            CacheRegistry caches,
            ReplicaReads reads,
            Freshness freshness,
            Clock clock,
            ProposalConfig config) {
        this.reads = reads;
        this.freshness = freshness;
        this.clock = clock;
        cache =
                caches.create(
                        CacheSpec.<UUID, SpaceMeetingLists>named("meeting-lists")
                                .keyedBy("a space's id", UUID::fromString)
                                .holding(
                                        "its newest meetings",
                                        lists -> BYTES_OF_A_ROW * (1 + lists.all().size()))
                                .expiringAfter(config.cache().ttl())
                                .keptUnderLease()
                                .limitedToBytes(config.cache().maximumBytes())
                                .taggedBy(id -> List.of(MeetingLifecycle.listTag(id)))
                                .loadedBy((id, requiredMicros) ->
                                        reads.read(
                                                requiredMicros,
                                                connection ->
                                                        Optional.of(
                                                                lists(
                                                                        connection,
                                                                        id,
                                                                        Ids.AFTER_ALL))))
                                .oldWithoutPrimary()
                                .build());
    }

    /**
     * A space's meetings: all of them, and those without drafts and rehearsals ({@code noticed}).
     */
    record SpaceMeetingLists(List<MeetingSummary> all, List<MeetingSummary> noticed) {}

    SpaceMeetingLists ofSpace(UUID spaceId, UUID before) {
        return before.equals(Ids.AFTER_ALL)
                ? freshness
                        .fromCache(requiredMicros -> cache.get(spaceId, requiredMicros).find())
                        .orElseThrow()
                : reads.read(connection -> lists(connection, spaceId, before));
    }

    /** The first page of {@link #current}; empty if there are too many spaces or meetings. */
    Optional<List<MeetingSummary>> currentFromCache(List<UUID> spaceIds) {
        if (spaceIds.size() > MAX_CACHED_SPACES) {
            return Optional.empty();
        }
        List<List<MeetingSummary>> lists =
                spaceIds.stream().map(id -> ofSpace(id, Ids.AFTER_ALL).noticed()).toList();
        if (lists.stream().anyMatch(list -> list.size() >= ROWS)) {
            return Optional.empty();
        }
        Instant endedAfter = clock.instant().minus(OVERRUN);
        return Optional.of(
                lists.stream()
                        .flatMap(List::stream)
                        .filter(meeting -> meeting.state() == MeetingState.NOTICED)
                        .filter(meeting -> meeting.endsAt().isAfter(endedAfter))
                        .sorted(NEWEST_FIRST)
                        .toList());
    }

    /** The upcoming and running meetings of these spaces. */
    List<MeetingSummary> current(List<UUID> spaceIds, UUID before) {
        if (spaceIds.isEmpty()) {
            return List.of();
        }
        return reads.read(connection ->
                page(
                        connection,
                        Sql.of(COLUMNS)
                                .where("space_id IN ")
                                .inList(spaceIds)
                                .where(
                                        "state = 'NOTICED' AND NOT rehearsal AND ends_at > ?",
                                        clock.instant().minus(OVERRUN)),
                        before));
    }

    private static SpaceMeetingLists lists(Connection connection, UUID spaceId, UUID before)
            throws SQLException {
        List<MeetingSummary> all =
                page(
                        connection,
                        Sql.of(COLUMNS)
                                .where(
                                        "space_id = ? AND NOT (rehearsal AND state = 'CANCELED')",
                                        spaceId),
                        before);
        boolean hasDrafts =
                all.stream()
                        .anyMatch(meeting ->
                                meeting.state() == MeetingState.DRAFT || meeting.rehearsal());
        return new SpaceMeetingLists(
                all,
                hasDrafts
                        ? page(
                                connection,
                                Sql.of(COLUMNS)
                                        .where(
                                                "space_id = ? AND state <> 'DRAFT' AND NOT rehearsal",
                                                spaceId),
                                before)
                        : all);
    }

    private static List<MeetingSummary> page(Connection connection, Sql filtered, UUID before)
            throws SQLException {
        return filtered.where("id < ?", before)
                .add(" ORDER BY id DESC LIMIT ?", ROWS)
                .list(connection, MeetingSummary::read);
    }
}
