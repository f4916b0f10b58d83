package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCache;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.request.Etags;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.access.SpaceAccess;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.search.query.ListRow;
import com.rechain.dao.proposal.search.query.NextStateChange;
import com.rechain.dao.proposal.search.query.ProposalFilter;
import com.rechain.dao.proposal.search.query.ProposalListQuery;
import com.rechain.dao.proposal.search.query.ProposalSummary;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists and searches proposals on the replica. The first pages of common lists are cached. */
@Startup
@ApplicationScoped
public class ProposalSearch {
    private static final int PRELOADED_KEYS = 50;

    private final ResponseCache<ListKey> lists;
    private final ResponseCacheFactory responseCaches;
    private final ProposalAccess access;
    private final ReplicaReads reads;
    private final Freshness freshness;
    private final Clock clock;

    ProposalSearch(
            ResponseCacheFactory responseCaches,
            ProposalAccess access,
            ReplicaReads reads,
            Freshness freshness,
            ProposalConfig config,
            Clock clock) {
        this.responseCaches = responseCaches;
        this.access = access;
        this.reads = reads;
        this.freshness = freshness;
        this.clock = clock;
        lists =
                responseCaches.create(
                        ResponseCacheFactory.<ListKey>named(
                                        "proposal-lists", "a first page of a list")
                                .keyedBy("space, state and order", ListKey::parse)
                                .expiringAfter(config.cache().ttl())
                                .keptUnderLease()
                                .limitedToBytes(config.cache().maximumBytes())
                                .taggedBy(key -> List.of(ProposalCacheTags.lists(key)))
                                .purgingAtTheEdge(ProposalCacheTags.LISTS, ProposalCacheTags.SPACE)
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(PRELOADED_KEYS)
                                .build());
    }

    /** The page for {@code filter}, if {@code viewer} may see it. */
    ReadOutcome page(ProposalFilter filter, @Nullable UUID viewer) {
        SpaceAccess spaceAccess =
                filter.spaceId() == null
                        ? SpaceAccess.OPEN
                        : access.ofSpace(filter.spaceId(), viewer);
        return switch (spaceAccess) {
            case OPEN -> open(filter);
            case MEMBERS ->
                    filter.own()
                            ? new ReadOutcome.Personal(response(filter))
                            : new ReadOutcome.OfMembers(response(filter));
            case HIDDEN -> new ReadOutcome.Hidden();
            case UNKNOWN -> new ReadOutcome.Unknown();
        };
    }

    private ReadOutcome open(ProposalFilter filter) {
        PreparedResponse response = response(filter);
        return filter.own() ? new ReadOutcome.Personal(response) : new ReadOutcome.Shared(response);
    }

    private PreparedResponse response(ProposalFilter filter) {
        return filter.isCommon()
                ? lists.find(
                                new ListKey(
                                        filter.spaceId(),
                                        filter.state(),
                                        filter.sort(),
                                        filter.stage()))
                        .orElseThrow()
                : read(filter, freshness.required()).value();
    }

    private Versioned<Optional<PreparedResponse>> load(ListKey key, long requiredMicros) {
        Versioned<PreparedResponse> response = read(key.filter(), requiredMicros);
        return new Versioned<>(response.version(), Optional.of(response.value().compressed()));
    }

    private Versioned<PreparedResponse> read(ProposalFilter filter, long requiredMicros) {
        Instant now = clock.instant();
        Versioned<PageRead> found =
                reads.read(requiredMicros, connection -> find(connection, filter, now));
        if (found.value().outdated()) {
            found = reads.read(ReplicaReads.NEWEST, connection -> find(connection, filter, now));
        }
        byte[] bytes = responseCaches.write(found.value().page());
        UUID scope = filter.spaceId() == null ? PreparedResponse.EVERYWHERE : filter.spaceId();
        return new Versioned<>(
                found.version(),
                PreparedResponse.plain(found.value().validUntil(), scope, Etags.of(bytes), bytes));
    }

    /**
     * One page as it was read.
     *
     * @param validUntil when the state of a proposal may change without an event
     * @param outdated whether this database lags behind the one that served the first page
     */
    private record PageRead(Page<ProposalSummary> page, Instant validUntil, boolean outdated) {}

    private static PageRead find(Connection connection, ProposalFilter filter, Instant now)
            throws SQLException {
        List<ListRow> rows = ProposalListQuery.read(connection, filter, now);
        Page<ProposalSummary> page =
                Page.of(rows, filter.limit(), last -> last.cursor().text()).map(ListRow::proposal);
        // Compute how long the page stays valid. If it is filtered by state, or ends among the open
        // or upcoming votes, any proposal's state change can affect it; otherwise only a change of
        // its own rows.
        boolean omitsCurrent =
                page.nextCursor() != null && rows.getLast().cursor().sort().isTemporary();
        Instant nextGlobalChange =
                filter.state() == null && filter.stage() == null && !omitsCurrent
                        ? PreparedResponse.FOREVER
                        : NextStateChange.after(connection, now);
        return new PageRead(
                page,
                page.items().stream()
                        .flatMap(item -> ProposalState.nextChange(item.timeline(), now).stream())
                        .reduce(nextGlobalChange, (a, b) -> a.isBefore(b) ? a : b),
                rows.stream().anyMatch(ListRow::outdated));
    }
}
