package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CallerCheck;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Delivers tally events to the viewers who may still see a vote. In a private space each viewer is
 * checked: their access token may have expired, their session may have ended, or they may have left
 * the space. If so, their stream ends, and their next request gets the error.
 */
@ApplicationScoped
public class EventDelivery {
    /**
     * How many viewers are checked at once, so that other calls to user-service are not held up.
     */
    private static final int MAX_PARALLEL_CHECKS = 4;

    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    private final BoxAccess access;
    private final Memberships members;
    private final CallerCheck callers;

    EventDelivery(BoxAccess access, Memberships members, CallerCheck callers) {
        this.members = members;
        this.access = access;
        this.callers = callers;
    }

    /**
     * Delivers an event, and returns once it is queued for all viewers.
     *
     * @throws RuntimeException if some viewers could not be checked; delivering again is safe
     */
    void deliver(VoteFeed feed, StreamEvent event) {
        UUID proposalId = feed.box().proposalId();
        if (access.find(proposalId, Optional.empty()).isPresent()) {
            feed.viewers().forEach(viewer -> viewer.offer(event));
            return;
        }
        List<StreamSubscriber> unknown = new ArrayList<>();
        for (StreamSubscriber viewer : feed.viewers()) {
            if (userId(viewer)
                    .filter(user -> members.isKnownMember(feed.box().spaceId(), user))
                    .isPresent()) {
                viewer.offer(event);
            } else {
                unknown.add(viewer);
            }
        }
        if (!unknown.isEmpty()) {
            checkAll(proposalId, unknown, event);
        }
    }

    private void checkAll(UUID proposalId, List<StreamSubscriber> viewers, StreamEvent event) {
        List<? extends Future<?>> checked;
        // Closing the executor waits for all checks.
        try (ExecutorService checks =
                Executors.newFixedThreadPool(MAX_PARALLEL_CHECKS, Thread.ofVirtual().factory())) {
            checked =
                    viewers.stream()
                            .map(viewer -> checks.submit(() -> check(proposalId, viewer, event)))
                            .toList();
        }
        for (Future<?> check : checked) {
            if (check.state() == Future.State.FAILED) {
                throw new IllegalStateException("A viewer was not checked", check.exceptionNow());
            }
        }
    }

    private void check(UUID proposalId, StreamSubscriber viewer, StreamEvent event) {
        if (access.find(proposalId, userId(viewer)).isPresent()) {
            viewer.offer(event);
        } else {
            viewer.end(RECONNECT_DELAY);
        }
    }

    private Optional<UUID> userId(StreamSubscriber viewer) {
        return viewer.caller().filter(callers::isSignedIn).map(Caller::userId);
    }
}
