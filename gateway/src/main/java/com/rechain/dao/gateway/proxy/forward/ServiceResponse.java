package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.proxy.upstream.AttemptResult;
import com.rechain.dao.gateway.request.http.Call;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import org.jspecify.annotations.Nullable;

/**
 * A response from a service whose headers have arrived. Exactly one of the methods that consume the
 * body must be called; until then it occupies a connection to the instance.
 */
public final class ServiceResponse {
    private final ProxyAttempt attempt;
    private final HttpClientResponse response;

    ServiceResponse(ProxyAttempt attempt, HttpClientResponse response) {
        this.attempt = attempt;
        this.response = response;
    }

    public int status() {
        return response.statusCode();
    }

    /** The headers as received, including those that are valid for one connection only. */
    public MultiMap headers() {
        return response.headers();
    }

    /** Streams the response to {@code call}; stops if the caller disconnects. */
    public void relayTo(Call call) {
        relayTo(call, null);
    }

    private void relayTo(Call call, @Nullable Buffer received) {
        if (call.callerDisconnected()) {
            cancel();
            return;
        }
        new ResponseRelay(call, attempt, response).start(received);
    }

    /** Reads and ignores the body, which keeps the connection usable. For short bodies. */
    public void discard() {
        response.exceptionHandler(_ -> attempt.interrupted(AttemptResult.BROKEN));
        response.endHandler(_ -> attempt.complete());
        response.resume();
    }

    /** Aborts the request to the service without reading the body. */
    public void cancel() {
        attempt.cancel();
    }

    /** Reads the whole body, up to {@code max} bytes. */
    public void collect(int max, BodyCollector collector) {
        BodyAccumulator collection = new BodyAccumulator(max, collector);
        response.exceptionHandler(_ -> collection.interrupted());
        response.handler(collection::add);
        response.endHandler(_ -> collection.complete());
        response.resume();
    }

    /** Receives the result of {@link #collect}; exactly one method is called, once. */
    public interface BodyCollector {
        void collected(Buffer body);

        /** The body is larger than the limit; {@code body} holds the part read so far. */
        void tooLarge(PartialBody body);

        /** The connection broke before the end of the body. */
        void interrupted();
    }

    /** A body whose first part has been read. */
    public final class PartialBody {
        private final Buffer received;

        private PartialBody(Buffer received) {
            this.received = received;
        }

        /** Streams the whole body to {@code call}, including the part that has been read. */
        public void relayTo(Call call) {
            ServiceResponse.this.relayTo(call, received);
        }

        public void cancel() {
            ServiceResponse.this.cancel();
        }
    }

    private final class BodyAccumulator {
        private final int max;
        private final BodyCollector collector;
        private final Buffer body = Buffer.buffer();
        private boolean finished;

        BodyAccumulator(int max, BodyCollector collector) {
            this.max = max;
            this.collector = collector;
        }

        void add(Buffer chunk) {
            if (finished) {
                return;
            }
            body.appendBuffer(chunk);
            if (body.length() > max) {
                finished = true;
                response.pause();
                collector.tooLarge(new PartialBody(body));
            }
        }

        void complete() {
            if (!finished) {
                finished = true;
                attempt.complete();
                collector.collected(body);
            }
        }

        void interrupted() {
            if (!finished) {
                finished = true;
                attempt.interrupted(AttemptResult.BROKEN);
                collector.interrupted();
            }
        }
    }
}
