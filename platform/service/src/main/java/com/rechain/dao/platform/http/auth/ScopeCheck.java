package com.rechain.dao.platform.http.auth;

import com.github.benmanes.caffeine.cache.AsyncLoadingCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.security.MeetingGrant;
import com.rechain.dao.platform.security.VerifiedToken;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether an access token covers a request, and limits a meeting link to that meeting's
 * votes.
 */
final class ScopeCheck {

    private static final int MAX_CACHED_VOTES = 10_000;

    // A vote never changes its meeting. Proposals without one are not cached: they may be new.
    private final AsyncLoadingCache<UUID, @Nullable UUID> meetings;

    @SuppressWarnings("NullAway") // The loader of a cache may return null.
    ScopeCheck(MeetingVotes votes) {
        meetings =
                Caffeine.newBuilder()
                        .maximumSize(MAX_CACHED_VOTES)
                        .executor(Thread::startVirtualThread)
                        .<UUID, @Nullable UUID>buildAsync(
                                proposalId -> votes.meetingOf(proposalId).orElse(null));
    }

    /**
     * Never blocks. The result is complete at once, unless the meeting of a vote has to be read.
     */
    CompletableFuture<Boolean> covers(VerifiedToken token, String method, String path) {
        boolean isCovered = token.covers(method, path);
        if (isCovered && token.grant() instanceof MeetingGrant grant) {
            Optional<UUID> proposalId = MeetingGrant.proposalIn(path);
            if (proposalId.isPresent()) {
                return meetings.get(proposalId.get()).thenApply(grant.meetingId()::equals);
            }
        }
        return CompletableFuture.completedFuture(isCovered);
    }
}
