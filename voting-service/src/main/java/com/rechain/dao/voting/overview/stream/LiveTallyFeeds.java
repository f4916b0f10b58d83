package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.overview.stream.connection.OpenStreams;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import com.rechain.dao.voting.overview.stream.connection.StreamTopic;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Sends live tallies to the streams that are open on this instance. However many streams there are,
 * one thread looks for changed votes, and two read tallies.
 */
@ApplicationScoped
public class LiveTallyFeeds {
    private static final Logger LOG = Logger.getLogger(LiveTallyFeeds.class);
    private static final long POLL_INTERVAL_MILLIS = 100;
    private static final int READ_BATCH_SIZE = 50;

    /** Each reader uses one database connection at a time. */
    private static final int READERS = 2;

    /** The range of the random reconnect delay that clients get at shutdown. */
    private static final long MIN_RECONNECT_MILLIS = 500;

    private static final long MAX_RECONNECT_MILLIS = 5_000;

    private final Map<String, VoteFeed> feeds = new ConcurrentHashMap<>();
    private final OpenStreams streams = new OpenStreams();
    private final CacheRegistry caches;
    private final TallyEvents events;
    private final EventDelivery delivery;
    private final StreamConfig config;
    private final StreamMetrics metrics;
    private final InstanceActivity activity;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("live-votes").factory());
    private final ExecutorService readers =
            Executors.newFixedThreadPool(
                    READERS, Thread.ofVirtual().name("live-votes-", 0).factory());
    private volatile boolean stopping;

    LiveTallyFeeds(
            CacheRegistry caches,
            TallyEvents events,
            EventDelivery delivery,
            StreamConfig config,
            StreamMetrics metrics,
            InstanceActivity activity) {
        this.caches = caches;
        this.events = events;
        this.delivery = delivery;
        this.config = config;
        this.metrics = metrics;
        this.activity = activity;
    }

    void start(@Observes StartupEvent event) {
        metrics.watch(streams);
        caches.observe(this::onChanged);
        every(POLL_INTERVAL_MILLIS, this::poll);
        every(
                config.heartbeat().toMillis() / OpenStreams.BUCKETS,
                streams::sendHeartbeatsToNextBucket);
    }

    /** Ends all streams, because the shutdown waits for running requests. */
    void endStreams(@Observes @Priority(0) ShutdownDelayInitiatedEvent event) {
        stopping = true;
        streams.forEach(LiveTallyFeeds::disconnect);
    }

    void stop(@Observes ShutdownEvent event) {
        timer.shutdownNow();
        readers.shutdownNow();
    }

    boolean isStopping() {
        return stopping;
    }

    /** The newest event of a vote. If it is not watched yet, it is read now. */
    StreamEvent newest(Box box) {
        return feeds.computeIfAbsent(key(box), _ -> feed(box)).newest(events::read);
    }

    /** Subscribes a stream to events and heartbeats, until {@link #leave} or the shutdown. */
    void join(StreamTopic topic, StreamSubscriber viewer) {
        streams.add(viewer);
        topic.join(viewer);
        if (stopping) {
            disconnect(viewer);
        }
    }

    /** Does nothing if the viewer has left already. */
    void leave(StreamTopic topic, StreamSubscriber viewer) {
        streams.remove(viewer);
        topic.leave(viewer);
    }

    /** The running tally of a vote. */
    StreamTopic topic(Box box) {
        return new StreamTopic() {
            @Override
            public void join(StreamSubscriber viewer) {
                feeds.compute(
                        key(box),
                        (_, known) -> {
                            VoteFeed feed = known == null ? feed(box) : known;
                            feed.add(viewer);
                            return feed;
                        });
            }

            @Override
            public void leave(StreamSubscriber viewer) {
                VoteFeed feed = feeds.get(key(box));
                if (feed != null) {
                    feed.remove(viewer);
                }
            }
        };
    }

    private void onChanged(String tag, long version) {
        VoteFeed feed = feeds.get(tag);
        if (feed != null) {
            feed.pace().recordChange(version);
        }
    }

    private void poll() {
        if (!feeds.isEmpty()) {
            // Keep the schedulers at full rate, because viewers are waiting for their vote to
            // close.
            activity.recordUse();
        }
        long now = System.nanoTime();
        List<VoteFeed> due = new ArrayList<>();
        for (VoteFeed feed : feeds.values()) {
            if (feed.isAbandoned(now)) {
                feeds.computeIfPresent(
                        key(feed.box()), (_, known) -> known.isAbandoned(now) ? null : known);
            } else if (feed.pace().tryBeginRead(now)) {
                due.add(feed);
            }
        }
        for (int from = 0; from < due.size(); from += READ_BATCH_SIZE) {
            List<VoteFeed> some = due.subList(from, Math.min(due.size(), from + READ_BATCH_SIZE));
            readers.execute(() -> updateAll(some));
        }
    }

    private void updateAll(List<VoteFeed> due) {
        try {
            events.prefetch(due.stream().map(feed -> feed.box().proposalId()).toList());
        } catch (RuntimeException e) {
            LOG.debugf("Failed to read tallies together; reading each alone: %s", e.toString());
        }
        due.forEach(feed -> readers.execute(() -> update(feed)));
    }

    private void update(VoteFeed feed) {
        try {
            long commit = feed.read(events::read);
            StreamEvent event = feed.undelivered();
            if (event != null) {
                delivery.deliver(feed, event);
                feed.markDelivered(event);
                if (commit != 0) {
                    metrics.recordDelay(commit);
                }
            }
        } catch (RuntimeException e) {
            LOG.debugf(
                    "Failed to update the streams of %s; will retry: %s",
                    feed.box().proposalId(), e.toString());
        }
    }

    private VoteFeed feed(Box box) {
        return new VoteFeed(box, new ReadThrottle(config.pause(), config.refresh()));
    }

    private static String key(Box box) {
        return VoteChanges.tag(box.proposalId());
    }

    private static void disconnect(StreamSubscriber viewer) {
        viewer.end(
                Duration.ofMillis(
                        ThreadLocalRandom.current()
                                .nextLong(MIN_RECONNECT_MILLIS, MAX_RECONNECT_MILLIS)));
    }

    private void every(long millis, Runnable work) {
        long pause = Math.max(1, millis);
        timer.scheduleWithFixedDelay(() -> run(work), pause, pause, TimeUnit.MILLISECONDS);
    }

    private static void run(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            // An exception that leaves this method would end the schedule.
            LOG.warn("Failed to look after the live streams; will retry", e);
        }
    }
}
