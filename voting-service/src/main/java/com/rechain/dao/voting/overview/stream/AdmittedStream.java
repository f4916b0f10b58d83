package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.http.RequestEnd;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import com.rechain.dao.voting.overview.stream.connection.StreamTopic;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The response entity of a server-sent event stream that passed {@link StreamLimits}. The headers
 * are sent when it begins. It releases its slot when the response ends for any reason, even if it
 * never began.
 */
public final class AdmittedStream {
    private final StreamTopic topic;
    private final HttpServerResponse response;
    private final StreamSubscriber viewer;
    private final StreamEvent first;
    private final LiveTallyFeeds votes;
    private final Runnable releaseSlot;
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    /** {@code first} is the topic's newest event, which is sent when the stream begins. */
    AdmittedStream(
            StreamTopic topic,
            HttpServerResponse response,
            StreamSubscriber viewer,
            StreamEvent first,
            LiveTallyFeeds votes,
            Runnable releaseSlot) {
        this.topic = topic;
        this.response = response;
        this.viewer = viewer;
        this.first = first;
        this.votes = votes;
        this.releaseSlot = releaseSlot;
    }

    /** Arranges for the stream to end when the response to {@code request} ends. */
    void endWith(RoutingContext request) {
        RequestEnd.always(request, this::end);
    }

    void begin() {
        response.setChunked(true);
        viewer.begin(first);
        votes.join(topic, viewer);
        if (hasEnded.get()) {
            // The stream ended before it joined.
            votes.leave(topic, viewer);
        }
    }

    private void end() {
        if (hasEnded.compareAndSet(false, true)) {
            votes.leave(topic, viewer);
            releaseSlot.run();
        }
    }
}
