package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.overview.stream.StreamLimits.Admission;
import com.rechain.dao.voting.overview.stream.StreamLimits.StreamOwner;
import com.rechain.dao.voting.overview.stream.connection.HttpStreamOutput;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import com.rechain.dao.voting.overview.stream.connection.StreamTopic;
import io.vertx.core.Context;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerRequestInternal;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Opens server-sent event streams within the limits of {@link StreamConfig}. */
@ApplicationScoped
public class StreamOpener {
    private static final String FORWARDED_FOR = "X-Forwarded-For";
    private static final Duration CALLER_RETRY_AFTER = Duration.ofSeconds(30);
    private static final int MAX_RETRY_AFTER_SECONDS = 5;

    private final LiveTallyFeeds votes;
    private final StreamMetrics metrics;
    private final StreamLimits limits;

    StreamOpener(LiveTallyFeeds votes, StreamMetrics metrics, StreamConfig config) {
        this.votes = votes;
        this.metrics = metrics;
        this.limits = new StreamLimits(config);
    }

    /**
     * Responds with a stream that begins with {@code first}, the topic's newest event. {@code
     * lastEventId} names the last event that the client has, or is empty.
     */
    public Response respond(
            StreamTopic topic,
            RoutingContext request,
            Optional<Caller> caller,
            StreamEvent first,
            String lastEventId) {
        if (first.isLast()) {
            return first.id().equals(lastEventId)
                    ? uncached(Response.noContent())
                    : events(first.bytes().getBytes());
        }
        if (votes.isStopping()) {
            return ProblemResponses.of(full());
        }
        StreamOwner holder = StreamOwner.of(caller, address(request.request()));
        Admission admission = limits.open(holder);
        if (admission != Admission.ADMITTED) {
            metrics.recordRefusal(admission);
            return ProblemResponses.of(
                    admission == Admission.INSTANCE_FULL ? full() : callerFull());
        }

        StreamSubscriber viewer = subscriber(request, caller, lastEventId);
        AdmittedStream stream =
                new AdmittedStream(
                        topic,
                        request.response(),
                        viewer,
                        first,
                        votes,
                        () -> limits.close(holder));
        stream.endWith(request);
        return events(stream);
    }

    private StreamSubscriber subscriber(
            RoutingContext request, Optional<Caller> caller, String lastEventId) {
        Context loop = ((HttpServerRequestInternal) request.request()).context();
        return new StreamSubscriber(
                new HttpStreamOutput(request.response()),
                task -> loop.runOnContext(_ -> task.run()),
                caller,
                lastEventId,
                metrics::recordSent);
    }

    private static Response events(Object body) {
        return uncached(
                Response.ok(body, MediaType.SERVER_SENT_EVENTS_TYPE)
                        // Tells nginx to pass on each event at once.
                        .header("X-Accel-Buffering", "no"));
    }

    private static Response uncached(Response.ResponseBuilder response) {
        return response.header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE).build();
    }

    private static Problem full() {
        // The delay is random, so that clients that were refused together do not come back
        // together.
        int seconds = 1 + ThreadLocalRandom.current().nextInt(MAX_RETRY_AFTER_SECONDS);
        return PlatformProblem.UNAVAILABLE
                .with("Too many people are watching votes at the moment. Read the tally instead.")
                .retryAfter(Duration.ofSeconds(seconds));
    }

    private static Problem callerFull() {
        return PlatformProblem.TOO_MANY_REQUESTS
                .with(
                        "You watch too many votes at once. Close some of them, or read the tally instead.")
                .retryAfter(CALLER_RETRY_AFTER);
    }

    /** The client's IP address as the gateway saw it, or else the peer's. */
    private static String address(HttpServerRequest request) {
        String forwarded = request.getHeader(FORWARDED_FOR);
        if (forwarded != null) {
            return forwarded.split(",", 2)[0].strip();
        }
        return request.remoteAddress() == null ? "" : request.remoteAddress().hostAddress();
    }
}
