package com.rechain.dao.gateway.channel;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to channels in Redis, on one connection. A connection can break without an error, so
 * every second it publishes a heartbeat on the first channel and expects to receive it. Used on one
 * event loop only.
 */
public final class ChannelListener {
    private static final Logger LOG = Logger.getLogger(ChannelListener.class);
    private static final String HEARTBEAT = "echo";
    private static final long CHECK_EVERY_MILLIS = 1_000;
    private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long MAX_ATTEMPT_NANOS = Duration.ofSeconds(10).toNanos();

    private final Vertx vertx;
    private final Redis redis;
    private final List<ChannelSubscriber> subscribers;
    private @Nullable Context context;
    private @Nullable Subscription current;
    private long timer = -1;

    public ChannelListener(Vertx vertx, Redis redis, List<ChannelSubscriber> subscribers) {
        this.vertx = vertx;
        this.redis = redis;
        this.subscribers = List.copyOf(subscribers);
    }

    /** Subscribes, on the current event loop. */
    public void start() {
        context = vertx.getOrCreateContext();
        check();
        timer = vertx.setPeriodic(CHECK_EVERY_MILLIS, _ -> check());
    }

    public void stop() {
        vertx.cancelTimer(timer);
        subscribers.forEach(ChannelSubscriber::stop);
        if (current != null) {
            current.end();
        }
    }

    private void check() {
        Subscription subscription = current;
        if (subscription == null || subscription.isLost()) {
            notifyDisconnected();
            if (subscription != null) {
                subscription.end();
            }
            current = new Subscription();
            current.begin();
        } else {
            subscribers.forEach(ChannelSubscriber::everySecond);
            redis.send(
                            Request.cmd(Command.PUBLISH)
                                    .arg(subscribers.getFirst().channel())
                                    .arg(HEARTBEAT))
                    .onFailure(e ->
                            LOG.debugf(
                                    "Failed to send a heartbeat to Redis; will retry: %s",
                                    e.toString()));
        }
    }

    private void notifyDisconnected() {
        subscribers.forEach(subscriber -> subscriber.setConnected(false));
    }

    // Switches to this listener's event loop; Redis callbacks may run on another.
    private void onOwnLoop(Runnable action) {
        if (context != null) {
            context.runOnContext(_ -> action.run());
        }
    }

    /** One attempt to subscribe, until the connection is lost. It is never used again. */
    private final class Subscription {
        private final long startedAtNanos = System.nanoTime();
        private long lastReceivedNanos;
        private boolean subscribed;
        private boolean closed;
        private @Nullable RedisConnection connection;

        void begin() {
            redis.connect()
                    .onSuccess(connected -> onOwnLoop(() -> listen(connected)))
                    .onFailure(e -> onOwnLoop(() -> fail(e)));
        }

        void end() {
            closed = true;
            if (connection != null) {
                connection.close();
            }
        }

        boolean isLost() {
            long now = System.nanoTime();
            return closed
                    || subscribed && now - lastReceivedNanos > MAX_SILENCE_NANOS
                    || !subscribed && now - startedAtNanos > MAX_ATTEMPT_NANOS;
        }

        private void listen(RedisConnection connected) {
            connection = connected;
            if (closed) {
                connected.close();
                return;
            }
            connected.handler(push -> onOwnLoop(() -> receive(push)));
            connected.endHandler(_ -> onOwnLoop(() -> fail("the connection was closed")));
            connected.exceptionHandler(e -> onOwnLoop(() -> fail(e)));
            Request subscribe = Request.cmd(Command.SUBSCRIBE);
            subscribers.forEach(subscriber -> subscribe.arg(subscriber.channel()));
            connected.send(subscribe).onFailure(e -> onOwnLoop(() -> fail(e)));
        }

        private void receive(Response push) {
            if (closed || push.size() < 3) {
                return;
            }
            lastReceivedNanos = System.nanoTime();
            String channel = push.get(1).toString();
            for (ChannelSubscriber subscriber : subscribers) {
                if (subscriber.channel().equals(channel)) {
                    dispatch(push, subscriber);
                }
            }
        }

        private void dispatch(Response push, ChannelSubscriber subscriber) {
            switch (push.get(0).toString()) {
                case "subscribe" -> {
                    subscribed = true;
                    subscriber.setConnected(true);
                }
                case "message" -> {
                    String message = push.get(2).toString();
                    if (!message.equals(HEARTBEAT)) {
                        subscriber.receive(message);
                    }
                }
                default -> LOG.debugf("Ignored a message from Redis: %s", push);
            }
        }

        private void fail(Object reason) {
            LOG.debugf("Lost the channels in Redis: %s. Will reconnect", reason);
            closed = true;
            if (this == current) {
                notifyDisconnected();
            }
        }
    }
}
