package com.rechain.dao.voting.overview.stream.connection;

import com.rechain.dao.platform.http.auth.Caller;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One client's open stream of server-sent events. It sends one event at a time and keeps only the
 * newest one waiting, so a slow client skips outdated events. Any thread may call the methods; they
 * do their work on the event loop of the connection.
 */
public final class StreamSubscriber {
    /** A comment, which clients ignore. */
    private static final Buffer HEARTBEAT = Buffer.buffer(":\n\n");

    private final StreamOutput output;
    private final Executor loop;
    private final Optional<Caller> caller;
    private final Runnable onSent;
    private String lastEventId;
    private long lastOfferedNumber;
    private @Nullable StreamEvent next;
    private boolean isWriting;
    private boolean hasEnded;

    /**
     * @param loop runs tasks one after the other
     * @param lastEventId the id of the last event that the client has; empty if it has none
     * @param onSent called for each event that is sent
     */
    public StreamSubscriber(
            StreamOutput output,
            Executor loop,
            Optional<Caller> caller,
            String lastEventId,
            Runnable onSent) {
        this.output = output;
        this.loop = loop;
        this.caller = caller;
        this.lastEventId = lastEventId;
        this.onSent = onSent;
    }

    /** The viewer; empty without a valid access token. */
    public Optional<Caller> caller() {
        return caller;
    }

    /**
     * Sends the response headers at once, with {@code first} unless the client has it. Call it
     * before any other method.
     */
    public void begin(StreamEvent first) {
        lastOfferedNumber = first.number();
        isWriting = true;
        if (first.id().equals(lastEventId)) {
            output.write(HEARTBEAT, this::onWritten);
        } else {
            lastEventId = first.id();
            onSent.run();
            output.write(first.bytes(), this::onWritten);
        }
    }

    /** Sends {@code event}, unless the client has it or there is a newer one. */
    public void offer(StreamEvent event) {
        loop.execute(() -> {
            if (event.number() > lastOfferedNumber) {
                lastOfferedNumber = event.number();
                next = event;
                sendNext();
            }
        });
    }

    /** Sends a heartbeat, unless a write is in progress. */
    void sendHeartbeat() {
        loop.execute(() -> {
            if (!isWriting && !hasEnded) {
                isWriting = true;
                output.write(HEARTBEAT, this::onWritten);
            }
        });
    }

    /** Ends the stream, and asks the client to reconnect after {@code pause}. */
    public void end(Duration pause) {
        loop.execute(() -> end(Buffer.buffer("retry: " + pause.toMillis() + "\n\n")));
    }

    private void onWritten() {
        loop.execute(() -> {
            isWriting = false;
            sendNext();
        });
    }

    private void sendNext() {
        StreamEvent event = next;
        if (event == null || isWriting || hasEnded) {
            return;
        }
        next = null;
        if (event.isLast()) {
            onSent.run();
            end(event.bytes());
        } else if (!event.id().equals(lastEventId)) {
            lastEventId = event.id();
            isWriting = true;
            onSent.run();
            output.write(event.bytes(), this::onWritten);
        }
    }

    private void end(Buffer last) {
        if (!hasEnded) {
            hasEnded = true;
            output.end(last);
        }
    }
}
