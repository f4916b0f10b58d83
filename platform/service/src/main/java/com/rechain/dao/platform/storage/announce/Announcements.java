package com.rechain.dao.platform.storage.announce;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.lease.AnnouncementChannels;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.Audience;
import com.rechain.dao.platform.lease.ChannelReader;
import com.rechain.dao.platform.lease.SentNumbers;
import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.mutiny.redis.client.Command;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.mutiny.redis.client.Request;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Publishes changes ("announcements") to other instances through Redis, and receives theirs. Its
 * heartbeats renew the lease that lets this instance trust its caches.
 */
@ApplicationScoped
public class Announcements {
    private static final Logger LOG = Logger.getLogger(Announcements.class);
    private static final long BEAT_EVERY_MILLIS = AnnouncementLease.LENGTH.toMillis() / 2;

    private final String instance = Ids.next().toString();
    private final SentNumbers numbers = new SentNumbers(instance);
    private final List<AnnouncementListener> listeners = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("announcements").factory());
    private final Redis redis;
    private final BestEffortRedis bestEffort;
    private final String service;
    private final AnnouncementLease lease;
    private final AnnouncementAcks receipts;
    private volatile @Nullable Subscription current;

    public Announcements(
            Redis redis,
            BestEffortRedis bestEffort,
            Clock clock,
            MeterRegistry metrics,
            @ConfigProperty(name = "quarkus.application.name") String service) {
        this.redis = redis;
        this.bestEffort = bestEffort;
        this.service = service;
        lease = new AnnouncementLease(service, System::nanoTime, clock);
        receipts = new AnnouncementAcks(lease);
        metrics.gauge("dao.announcements.lease", lease, own -> own.holds() ? 1 : 0);
        FunctionCounter.builder("dao.announcements.gaps", lease, AnnouncementLease::gaps)
                .register(metrics);
    }

    /** Runs after the listeners are created, so that none of them misses a message. */
    public void start(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) StartupEvent event) {
        timer.scheduleWithFixedDelay(this::tick, 0, BEAT_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    public void stop(@Observes ShutdownEvent event) {
        timer.shutdownNow();
        Subscription subscription = current;
        if (subscription != null) {
            subscription.end();
            bestEffort.send(
                    publishCommand(AnnouncementChannels.PLATFORM, numbers.shutdownNotice()));
        }
    }

    public AnnouncementLease lease() {
        return lease;
    }

    /**
     * The channel of this service. A plain message on it is an announcement without
     * acknowledgement.
     */
    public String channel() {
        return AnnouncementChannels.ofService(service);
    }

    /** Numbers this instance's messages on {@link #channel}. */
    public SentNumbers numbers() {
        return numbers;
    }

    public boolean isReceiving() {
        Subscription subscription = current;
        return subscription != null && subscription.isReceiving();
    }

    public void listen(AnnouncementListener listener) {
        listeners.add(listener);
    }

    /** Whether another instance of this service may be running. */
    public boolean hasPeers() {
        return !lease.isSettled() || !lease.isAlone();
    }

    /**
     * Applies one-line announcements locally, and publishes them. Never blocks.
     *
     * @return completes when all instances have applied them or lost their lease; with true if
     *     every instance with a lease has certainly applied them
     */
    public CompletableFuture<Boolean> announce(Audience audience, List<String> announcements) {
        announcements.forEach(this::apply);
        AnnouncementAcks.PendingAnnouncement awaited = receipts.expect(audience);
        String head = "tell " + instance + " " + awaited.number() + " ";
        String lines = String.join("\n", announcements);
        if (audience == Audience.PLATFORM) {
            publish(AnnouncementChannels.PLATFORM, head + lines);
        } else {
            long number = numbers.take();
            // Redis may never answer, but the wait for acknowledgements always ends.
            CompletableFuture.anyOf(
                            publish(channel(), head + numbers.label(number, lines)),
                            awaited.acknowledgedByAll())
                    .whenComplete((_, _) -> numbers.finish(number));
        }
        return awaited.acknowledgedByAll();
    }

    private void tick() {
        try {
            Subscription subscription = current;
            if (subscription == null || subscription.isLost()) {
                subscribeAgain(subscription);
            } else if (subscription.isReceiving()) {
                sendHeartbeat();
            }
            listeners.forEach(AnnouncementListener::everySecond);
        } catch (RuntimeException e) {
            LOG.debugf("Failed to check the announcements; will retry: %s", e.toString());
        }
    }

    private void subscribeAgain(@Nullable Subscription lost) {
        if (lost != null) {
            lost.end();
        }
        Subscription fresh =
                new Subscription(
                        List.of(
                                channel(),
                                AnnouncementChannels.PLATFORM,
                                AnnouncementChannels.ofInstance(instance)),
                        new Messages());
        current = fresh;
        fresh.begin(redis);
    }

    private void sendHeartbeat() {
        // The count is a message of its own, because older releases accept no more in a heartbeat.
        send(publishCommand(channel(), numbers.nextCount()));
        send(
                publishCommand(
                        AnnouncementChannels.PLATFORM,
                        "beat " + instance + " " + System.nanoTime() + " " + service));
    }

    /**
     * Publishes directly while messages are arriving. The best-effort client pauses after one slow
     * response, and each message that it dropped would empty the caches of other instances.
     */
    private CompletableFuture<?> publish(String channel, String message) {
        Request request = publishCommand(channel, message);
        return isReceiving() ? send(request) : bestEffort.sendLater(request);
    }

    private CompletableFuture<?> send(Request request) {
        return redis.send(request)
                .onFailure()
                .invoke(e -> LOG.debugf("Failed to publish: %s", e.toString()))
                .subscribeAsCompletionStage();
    }

    private static Request publishCommand(String channel, String message) {
        return Request.cmd(Command.PUBLISH).arg(channel).arg(message);
    }

    private void apply(String announcement) {
        listeners.forEach(listener -> listener.onAnnouncement(announcement));
    }

    /** Handles messages of the form: kind, sender, number, payload. */
    private final class Messages implements Subscription.Listener {
        private final ChannelReader reader = new ChannelReader(instance, lease);

        @Override
        public void subscribed() {
            lease.begin();
            listeners.forEach(AnnouncementListener::onGap);
            listeners.forEach(AnnouncementListener::onSubscribed);
            sendHeartbeat();
        }

        @Override
        public void lost() {
            lease.end();
        }

        @Override
        public void received(String message) {
            reader.read(message).ifPresent(this::dispatch);
        }

        private void dispatch(String message) {
            String[] parts = message.split(" ", 4);
            switch (parts[0]) {
                case "beat" -> onHeartbeat(parts[1], Long.parseLong(parts[2]), parts[3]);
                case "tell" -> onAnnouncements(parts[1], Long.parseLong(parts[2]), parts[3]);
                case "ack" -> receipts.received(Long.parseLong(parts[2]), parts[1]);
                case "bye" -> lease.recordShutdown(parts[1]);
                case "echo" -> lease.recordOlderVersion();
                default -> apply(message);
            }
        }

        private void onHeartbeat(String sender, long sentAt, String itsService) {
            if (!sender.equals(instance)) {
                lease.recordHeartbeat(sender, itsService);
            } else if (!lease.renew(sentAt)) {
                listeners.forEach(AnnouncementListener::onGap);
            }
        }

        private void onAnnouncements(String sender, long number, String announcements) {
            if (sender.equals(instance)) {
                receipts.received(number, null);
            } else {
                announcements.lines().forEach(Announcements.this::apply);
                publish(AnnouncementChannels.ofInstance(sender), "ack " + instance + " " + number);
            }
        }
    }
}
