package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCache;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.proposal.access.AccessOutcome;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads single proposals from the replica. Published ones are cached as complete responses. Each
 * request still checks whether the caller may see them. Drafts are never cached.
 */
@Startup
@ApplicationScoped
public class ProposalReads {
    private static final Duration NOT_FOUND_TTL = Duration.ofSeconds(2);
    private static final int PRELOADED_KEYS = 200;

    private final ResponseCache<UUID> proposals;
    private final ResponseCacheFactory responseCaches;
    private final ProposalAccess access;
    private final ReplicaReads reads;
    private final Clock clock;

    ProposalReads(
            ResponseCacheFactory responseCaches,
            ProposalAccess access,
            ReplicaReads reads,
            ProposalConfig config,
            Clock clock) {
        this.responseCaches = responseCaches;
        this.access = access;
        this.reads = reads;
        this.clock = clock;
        proposals =
                responseCaches.create(
                        ResponseCacheFactory.<UUID>named("proposals", "a published proposal")
                                .keyedBy("its id", UUID::fromString)
                                .expiringAfter(config.cache().ttl())
                                .keptUnderLease()
                                .cachingAbsenceFor(NOT_FOUND_TTL)
                                .limitedToBytes(config.cache().maximumBytes())
                                .taggedBy(ProposalCacheTags::ofProposal)
                                .purgingAtTheEdge(
                                        ProposalCacheTags.PROPOSAL, ProposalCacheTags.SPACE)
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(PRELOADED_KEYS)
                                .build());
    }

    /** The response to {@code viewer} for the proposal {@code id}. */
    ReadOutcome find(UUID id, @Nullable UUID viewer) {
        Optional<PreparedResponse> published = proposals.find(id);
        if (published.isPresent()) {
            PreparedResponse response = published.get();
            return switch (access.ofSpace(response.scope(), viewer)) {
                case OPEN -> new ReadOutcome.Shared(response);
                case MEMBERS -> new ReadOutcome.OfMembers(response);
                case HIDDEN -> new ReadOutcome.Hidden();
                case UNKNOWN -> new ReadOutcome.Unknown();
            };
        }
        return viewer == null ? new ReadOutcome.Hidden() : unpublished(id, viewer);
    }

    /** The proposal {@code id} if it is published. Does not check access. */
    Optional<PreparedResponse> published(UUID id) {
        return proposals.find(id);
    }

    /** The space of the proposal {@code id} if it is published. Does not check access. */
    public Optional<UUID> spaceIfPublished(UUID id) {
        return proposals.find(id).map(PreparedResponse::scope);
    }

    /** The space of the proposal {@code id} if everyone may see it. */
    public Optional<UUID> spaceIfPublic(UUID id) {
        return find(id, null) instanceof ReadOutcome.Shared(PreparedResponse response)
                ? Optional.of(response.scope())
                : Optional.empty();
    }

    /** The proposal {@code id} if {@code viewer} may see it. The replica may be behind. */
    public AccessOutcome findVisible(UUID id, @Nullable UUID viewer) {
        return access.of(reads.read(connection -> ProposalRows.find(connection, id)), viewer);
    }

    private ReadOutcome unpublished(UUID id, UUID viewer) {
        return switch (findVisible(id, viewer)) {
            case AccessOutcome.Visible(ProposalRow row) -> new ReadOutcome.Personal(response(row));
            case AccessOutcome.Hidden _ -> new ReadOutcome.Hidden();
            case AccessOutcome.Unknown _ -> new ReadOutcome.Unknown();
        };
    }

    private Versioned<Optional<PreparedResponse>> load(UUID id, long requiredMicros) {
        Versioned<Optional<ProposalRow>> row =
                reads.read(requiredMicros, connection -> ProposalRows.find(connection, id));
        return new Versioned<>(
                row.version(),
                row.value()
                        .filter(found -> !found.isDraft())
                        .map(this::response)
                        .map(PreparedResponse::compressed));
    }

    private PreparedResponse response(ProposalRow row) {
        Instant now = clock.instant();
        ProposalView view = ProposalView.of(row, now);
        return PreparedResponse.plain(
                ProposalState.nextChange(row.timeline(), now).orElse(PreparedResponse.FOREVER),
                row.spaceId(),
                view.etag(),
                responseCaches.write(view));
    }
}
