package com.rechain.dao.platform.storage.announce;

import io.vertx.mutiny.redis.client.Command;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.mutiny.redis.client.RedisConnection;
import io.vertx.mutiny.redis.client.Request;
import io.vertx.mutiny.redis.client.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to channels of Redis, from the attempt to make it until it is lost. A lost one
 * is replaced, never reused. It uses the bare connection, because the subscriber of Quarkus starts
 * listening only after it has subscribed and can miss the confirmation.
 */
final class Subscription {
    private static final Logger LOG = Logger.getLogger(Subscription.class);
    private static final long LONGEST_SILENCE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long LONGEST_ATTEMPT_NANOS = Duration.ofSeconds(30).toNanos();

    private final long startedAtNanos = System.nanoTime();
    private final List<String> channels;
    private final Listener listener;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile long lastReceivedNanos;
    private volatile boolean subscribed;
    private volatile @Nullable RedisConnection connection;

    /** Receives the events of a subscription. No method may block. */
    interface Listener {
        void subscribed();

        void received(String message);

        void lost();
    }

    Subscription(List<String> channels, Listener listener) {
        this.channels = channels;
        this.listener = listener;
    }

    void begin(Redis redis) {
        redis.connect().subscribe().with(this::listen, this::fail);
    }

    void end() {
        markLost();
        RedisConnection held = connection;
        if (held != null) {
            held.closeAndForget();
        }
    }

    boolean isReceiving() {
        return subscribed && !isLost();
    }

    /** A dead connection may not report an error, so silence counts too. */
    boolean isLost() {
        long now = System.nanoTime();
        return over.get()
                || (subscribed
                        ? now - lastReceivedNanos > LONGEST_SILENCE_NANOS
                        : now - startedAtNanos > LONGEST_ATTEMPT_NANOS);
    }

    private void listen(RedisConnection connected) {
        connection = connected;
        if (over.get()) {
            connected.closeAndForget();
            return;
        }
        connected.handler(this::receive);
        connected.endHandler(this::markLost);
        connected.exceptionHandler(this::fail);
        Request subscribe = Request.cmd(Command.SUBSCRIBE);
        channels.forEach(subscribe::arg);
        connected.send(subscribe).subscribe().with(_ -> {}, this::fail);
    }

    private void receive(Response push) {
        lastReceivedNanos = System.nanoTime();
        switch (over.get() ? "late" : push.get(0).toString()) {
            case "subscribe" -> {
                if (push.get(2).toInteger() >= channels.size() && !subscribed) {
                    listener.subscribed();
                    subscribed = true;
                }
            }
            case "message" -> listener.received(push.get(2).toString());
            default -> LOG.debugf("Ignored a message from Redis: %s", push);
        }
    }

    private void fail(Throwable e) {
        LOG.debugf("Failed to receive announcements; will subscribe again: %s", e.toString());
        markLost();
    }

    private void markLost() {
        if (over.compareAndSet(false, true)) {
            listener.lost();
        }
    }
}
