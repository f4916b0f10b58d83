package com.rechain.dao.gateway.content.page.memory;

import com.rechain.dao.gateway.channel.ChannelSubscriber;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.lease.AnnouncementChannels;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.ChannelReader;
import com.rechain.dao.platform.lease.InvalidationMessage;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Keeps the gateway's cache leases valid; a lease proves that no invalidation was missed. Like a
 * service instance, it sends heartbeats through Redis and acknowledges membership changes. Also
 * receives the services' invalidations. Used on one event loop only.
 */
public final class CacheLeaseSubscriber implements ChannelSubscriber {
    private static final String FLUSH = "cache:";

    private final String instance = Ids.next().toString();
    private final PageInvalidations changes;
    private final BiConsumer<String, String> publish;
    private final List<Invalidations> ofServices;
    private boolean isConnected;

    /**
     * @param publish sends a message to a channel
     */
    public CacheLeaseSubscriber(PageInvalidations changes, BiConsumer<String, String> publish) {
        this.changes = changes;
        this.publish = publish;
        ofServices =
                PageInvalidations.SERVICES.stream()
                        .map(service ->
                                new Invalidations(
                                        AnnouncementChannels.ofService(service.label()),
                                        new ChannelReader(instance, changes.lease(service))))
                        .toList();
    }

    /** These subscribers must share one connection, and be subscribed in this order. */
    public List<ChannelSubscriber> subscribers() {
        return Stream.<ChannelSubscriber>concat(ofServices.stream(), Stream.of(this)).toList();
    }

    @Override
    public String channel() {
        return AnnouncementChannels.PLATFORM;
    }

    @Override
    public void setConnected(boolean connected) {
        isConnected = connected;
        changes.eachLease(connected ? AnnouncementLease::begin : AnnouncementLease::end);
        everySecond();
    }

    @Override
    public void everySecond() {
        if (isConnected) {
            publish.accept(
                    AnnouncementChannels.PLATFORM,
                    "beat %s %d gateway".formatted(instance, changes.now()));
        }
    }

    /** Releases the lease, so that no change has to wait for it to expire. */
    @Override
    public void stop() {
        setConnected(false);
        publish.accept(AnnouncementChannels.PLATFORM, "bye " + instance);
    }

    @Override
    public void receive(String message) {
        String[] words = message.split(" ", 4);
        switch (words[0]) {
            case "beat" -> onHeartbeat(words[1], Long.parseLong(words[2]), words[3]);
            case "bye" -> {
                // The notice has the sender's final count.
                ofServices.forEach(service -> service.receive(message));
                changes.eachLease(lease -> lease.recordShutdown(words[1]));
            }
            case "tell" -> {
                words[3].lines().forEach(changes.members()::onAnnouncement);
                publish.accept(
                        AnnouncementChannels.ofInstance(words[1]),
                        "ack " + instance + " " + words[2]);
            }
            default -> {}
        }
    }

    private void onHeartbeat(String sender, long sentAt, String service) {
        if (!sender.equals(instance)) {
            changes.eachLease(lease -> lease.recordHeartbeat(sender, service));
        } else if (isConnected) {
            // After a gap, parts of that service are older than its next lease, and never used.
            changes.eachLease(lease -> lease.renew(sentAt));
        }
    }

    private final class Invalidations implements ChannelSubscriber {
        private final String channel;
        private final ChannelReader reader;

        Invalidations(String channel, ChannelReader reader) {
            this.channel = channel;
            this.reader = reader;
        }

        @Override
        public String channel() {
            return channel;
        }

        @Override
        public void receive(String message) {
            reader.read(message)
                    .flatMap(InvalidationMessage::read)
                    .map(InvalidationMessage::tag)
                    .ifPresent(tag -> {
                        if (tag.startsWith(FLUSH)) {
                            changes.invalidateAll();
                        } else {
                            changes.invalidate(tag);
                        }
                    });
        }
    }
}
