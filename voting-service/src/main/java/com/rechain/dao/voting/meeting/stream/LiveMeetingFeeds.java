package com.rechain.dao.voting.meeting.stream;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CallerCheck;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import com.rechain.dao.voting.meeting.floor.MeetingFloorMetrics;
import com.rechain.dao.voting.overview.stream.StreamConfig;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import com.rechain.dao.voting.overview.stream.connection.StreamTopic;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Runs a feed of live updates for each meeting with viewers. Each has two virtual threads: one
 * sends events, and the other rechecks the viewers' access, so that an event never waits for
 * user-service.
 */
@ApplicationScoped
class LiveMeetingFeeds {
    private static final Logger LOG = Logger.getLogger(LiveMeetingFeeds.class);

    private final Map<UUID, MeetingFloorFeed> feeds = new ConcurrentHashMap<>();
    private final MeetingFloorEvents events;
    private final MeetingFloorAccess access;
    private final CallerCheck callers;
    private final Announcements announcements;
    private final StreamConfig config;
    private final InstanceActivity activity;
    private final MeetingFloorMetrics metrics;

    LiveMeetingFeeds(
            MeetingFloorEvents events,
            MeetingFloorAccess access,
            CallerCheck callers,
            Announcements announcements,
            StreamConfig config,
            InstanceActivity activity,
            MeetingFloorMetrics metrics) {
        this.events = events;
        this.access = access;
        this.callers = callers;
        this.announcements = announcements;
        this.config = config;
        this.activity = activity;
        this.metrics = metrics;
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    void start(@Observes StartupEvent event, CacheRegistry caches) {
        caches.observe((tag, _) -> feeds.values().forEach(feed -> feed.onChanged(tag)));
    }

    void stop(@Observes ShutdownEvent event) {
        feeds.clear();
    }

    MeetingFloorEvents.FloorSnapshot newest(UUID meetingId) {
        return feed(meetingId, _ -> {}).newest();
    }

    /** The events of a meeting after {@code first}. */
    StreamTopic after(MeetingFloorEvents.FloorSnapshot first) {
        UUID meetingId = first.view().meetingId();
        return new StreamTopic() {
            @Override
            public void join(StreamSubscriber viewer) {
                feed(meetingId, feed -> feed.viewers().add(viewer)).catchUp(viewer, first);
            }

            @Override
            public void leave(StreamSubscriber viewer) {
                Optional.ofNullable(feeds.get(meetingId))
                        .ifPresent(feed -> feed.viewers().remove(viewer));
            }
        };
    }

    /**
     * Gets or starts the feed of a meeting.
     *
     * @param use runs atomically, so the feed cannot be removed meanwhile
     */
    private MeetingFloorFeed feed(UUID meetingId, Consumer<MeetingFloorFeed> use) {
        MeetingFloorFeed fresh =
                new MeetingFloorFeed(
                        meetingId,
                        events,
                        new MeetingUpdateThrottle(
                                config.pause(), config.refresh(), System.nanoTime()));
        MeetingFloorFeed feed =
                feeds.compute(
                        meetingId,
                        (_, known) -> {
                            MeetingFloorFeed kept = known == null ? fresh : known;
                            use.accept(kept);
                            return kept;
                        });
        if (feed == fresh) {
            metrics.watched(1);
            repeat(
                    meetingId,
                    feed,
                    () -> feed.follow(announcements.lease().completeSince() != Long.MAX_VALUE));
            repeat(meetingId, feed, () -> checkViewers(meetingId, feed));
        }
        return feed;
    }

    private void checkViewers(UUID meetingId, MeetingFloorFeed feed) throws InterruptedException {
        // Keeps the schedulers from slowing down to their idle rate.
        activity.recordUse();
        Thread.sleep(config.refresh());
        if (feeds.computeIfPresent(
                        meetingId, (_, known) -> known.viewers().isEmpty() ? null : known)
                == null) {
            metrics.watched(-1);
            return;
        }
        MeetingFloorState floor = feed.newest().progress().floor();
        for (StreamSubscriber viewer : feed.viewers()) {
            if (!mayStay(floor, viewer)) {
                viewer.end(MeetingUpdateThrottle.POLL);
            }
        }
    }

    /** If user-service is down, a viewer stays until their access token expires. */
    private boolean mayStay(MeetingFloorState floor, StreamSubscriber viewer) {
        try {
            return access.maySee(
                    floor, viewer.caller().filter(callers::isSignedIn).map(Caller::userId));
        } catch (ProblemException _) {
            return true;
        }
    }

    private void repeat(UUID meetingId, MeetingFloorFeed feed, Task task) {
        Thread.ofVirtual()
                .name("live-floor")
                .start(() -> {
                    while (feeds.get(meetingId) == feed) {
                        try {
                            task.run();
                        } catch (InterruptedException _) {
                            return;
                        } catch (RuntimeException e) {
                            RetryLog.failedTo("update the streams of meeting " + meetingId, LOG, e);
                            LockSupport.parkNanos(config.pause().toNanos());
                            feed.onChanged(MeetingFloors.tag(meetingId));
                        }
                    }
                });
    }
}
