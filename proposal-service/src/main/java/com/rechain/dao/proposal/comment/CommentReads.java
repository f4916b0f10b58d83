package com.rechain.dao.proposal.comment;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCache;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.comment.discussion.DiscussionView;
import com.rechain.dao.proposal.comment.discussion.Discussions;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the comments on proposals from the replica, oldest first, and caches first pages. */
@Startup
@ApplicationScoped
public class CommentReads {
    private static final String READ =
            CommentRows.COLUMNS
                    + """
                     WHERE proposal_id = ? AND created_at >= ? AND (created_at > ? OR id > ?)
                    ORDER BY created_at, id LIMIT ?\
                    """;
    private static final Instant BEGINNING = Instant.parse("2000-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("9000-01-01T00:00:00Z");
    private static final String TAG = "comments";
    private static final int PRELOADED_KEYS = 50;

    /** The default page size, and the size that the web app requests. */
    private static final Set<Integer> CACHED_SIZES = Set.of(PageLimit.DEFAULT, 50);

    private record Key(UUID proposalId, int limit) {
        static Key parse(String text) {
            String[] parts = text.split(" ", 2);
            // Keys written by earlier releases have only the id.
            return new Key(
                    UUID.fromString(parts[0]),
                    parts.length > 1 ? Integer.parseInt(parts[1]) : PageLimit.DEFAULT);
        }

        /** Formats the key for {@link #parse}. */
        @Override
        public String toString() {
            return proposalId + " " + limit;
        }
    }

    private final ResponseCache<Key> firstPages;
    private final ResponseCacheFactory responseCaches;
    private final ReplicaReads reads;
    private final Freshness freshness;

    CommentReads(
            ResponseCacheFactory responseCaches,
            ReplicaReads reads,
            Freshness freshness,
            ProposalConfig config) {
        this.responseCaches = responseCaches;
        this.reads = reads;
        this.freshness = freshness;

        firstPages =
                responseCaches.create(
                        ResponseCacheFactory.<Key>named(
                                        "comments", "the first comments of a proposal")
                                .keyedBy("its id, and the size of the page", Key::parse)
                                .expiringAfter(config.cache().ttl())
                                .keptUnderLease()
                                .limitedToBytes(config.cache().maximumBytes())
                                .taggedBy(key -> List.of(tag(key.proposalId())))
                                .purgingAtTheEdge(TAG)
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(PRELOADED_KEYS)
                                .build());
    }

    /** The cache tag of the comments on a proposal. */
    public static String tag(UUID proposalId) {
        return Tags.of(TAG, proposalId);
    }

    CommentPage page(UUID proposalId, int limit, @Nullable String cursor) {
        return page(proposalId, limit, cursor, freshness.required()).value();
    }

    static boolean isCached(int limit) {
        return CACHED_SIZES.contains(limit);
    }

    /** The first page, which is the same for everyone. */
    PreparedResponse firstPage(UUID proposalId, int limit) {
        return firstPages.find(new Key(proposalId, limit)).orElseThrow();
    }

    private Versioned<Optional<PreparedResponse>> load(Key key, long requiredMicros) {
        Versioned<CommentPage> page = page(key.proposalId(), key.limit(), null, requiredMicros);
        return new Versioned<>(
                page.version(),
                Optional.of(responseCaches.forEveryone(PreparedResponse.EVERYWHERE, page.value())));
    }

    private Versioned<CommentPage> page(
            UUID proposalId, int limit, @Nullable String cursor, long requiredMicros) {
        Versioned<Page<CommentView>> page =
                reads.read(
                        requiredMicros, connection -> read(connection, proposalId, limit, cursor));
        Versioned<DiscussionView> discussion =
                reads.read(requiredMicros, connection -> Discussions.find(connection, proposalId));
        return new Versioned<>(
                Math.min(page.version(), discussion.version()),
                new CommentPage(
                        page.value().items(), page.value().nextCursor(), discussion.value()));
    }

    private static Page<CommentView> read(
            Connection connection, UUID proposalId, int limit, @Nullable String cursor)
            throws SQLException {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        Instant createdAt = after == null ? BEGINNING : after.instant(0);
        if (createdAt.isBefore(BEGINNING) || createdAt.isAfter(END)) {
            throw PageParameters.foreignCursor();
        }
        UUID id = after == null ? Ids.BEFORE_ALL : after.uuid(1);
        List<CommentView> comments =
                Sql.of(READ, proposalId, createdAt, createdAt, id, limit + 1)
                        .list(connection, row -> CommentRows.read(row).view());
        return Page.of(comments, limit, last -> Cursor.encode(last.createdAt(), last.id()));
    }
}
