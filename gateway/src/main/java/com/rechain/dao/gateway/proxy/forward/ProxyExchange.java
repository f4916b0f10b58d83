package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.proxy.measure.GatewayMetrics.OverloadSource;
import com.rechain.dao.gateway.proxy.upstream.AttemptResult;
import com.rechain.dao.gateway.proxy.upstream.InstanceChoice;
import com.rechain.dao.gateway.proxy.upstream.Upstream;
import com.rechain.dao.gateway.proxy.upstream.UpstreamInstance;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.Traffic;
import com.rechain.dao.platform.problem.Problem;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one request to a service: tries instances until one responds, the time is up, or no
 * further attempt is allowed. A failed attempt is retried, preferably at another instance, if
 * nothing was sent or {@link Call#isRepeatable}, and if the service's retry budget allows it.
 */
final class ProxyExchange {
    private static final Logger LOG = Logger.getLogger(ProxyExchange.class);

    private final Forwarder forwarder;
    private final Call call;
    private final Route route;
    private final ResponseHandler handler;
    private final Upstream upstream;
    private final Traffic traffic;
    private final Priority priority;
    private final long deadlineNanos;
    private List<UpstreamInstance> tried = List.of();
    private @Nullable Buffer body;
    private @Nullable ProxyAttempt current;
    private boolean finished;

    ProxyExchange(Forwarder forwarder, Call call, Route route, ResponseHandler handler) {
        this.forwarder = forwarder;
        this.call = call;
        this.route = route;
        this.handler = handler;
        this.traffic = route.trafficOf(call.request().method());
        this.priority = route.priorityOf(call.request().method());
        this.upstream = forwarder.upstreams.of(route.service());
        long max = forwarder.deadlines.responseMillis(traffic);
        this.deadlineNanos = call.startedAt() + TimeUnit.MILLISECONDS.toNanos(max);
    }

    /** Starts the exchange; it is cancelled if the caller disconnects. */
    void startForCaller() {
        call.end().ifCutOff(this::cancel);
        start();
    }

    void start() {
        forwarder.loopDelay.measure();
        if (forwarder.loopDelay.rejects(priority)) {
            forwarder.metrics.recordShed(route.service(), priority, OverloadSource.GATEWAY);
            finish(FailureProblems.gatewayOverloaded());
            return;
        }
        upstream.retries().earn();
        if (call.hasBody()) {
            call.request().exceptionHandler(this::requestFailed);
        }
        if (call.hasBody() && call.isRepeatable()) {
            bufferBody();
        } else {
            attempt(AttemptResult.ANSWERED);
        }
    }

    /** Reads the whole body first, so that several attempts can send it. */
    private void bufferBody() {
        Buffer buffered = Buffer.buffer();
        long timer = forwarder.vertx.setTimer(Math.max(1, remainingMillis()), _ -> bodyTimedOut());
        HttpServerRequest request = call.request();
        request.handler(buffered::appendBuffer);
        request.endHandler(_ -> {
            if (forwarder.vertx.cancelTimer(timer)) {
                body = buffered;
                attempt(AttemptResult.ANSWERED);
            }
        });
        call.sendContinue();
        request.resume();
    }

    /** The buffered body; null if the body is streamed, which allows only one attempt. */
    @Nullable Buffer body() {
        return body;
    }

    Forwarder forwarder() {
        return forwarder;
    }

    Call call() {
        return call;
    }

    ResponseHandler handler() {
        return handler;
    }

    Route route() {
        return route;
    }

    Priority priority() {
        return priority;
    }

    Traffic traffic() {
        return traffic;
    }

    /** How many milliseconds are left until a response must begin. */
    long remainingMillis() {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()));
    }

    void writeHeaders(MultiMap to) {
        handler.writeHeaders(forwarder.headers, call, to, remainingMillis());
    }

    /** Whether a slow attempt could be cancelled and retried at another instance. */
    boolean hasAlternative() {
        return call.isRepeatable() && mayRetry() && upstream.canRetry(tried, traffic, priority);
    }

    void responded(ProxyAttempt attempt, HttpClientResponse response) {
        if (!finished) {
            finished = true;
            handler.responded(new ServiceResponse(attempt, response));
        }
    }

    void failed(ProxyAttempt attempt, AttemptResult result) {
        if (finished) {
            return;
        }
        if (result == AttemptResult.SLOW && attempt.awaitsCaller()) {
            bodyTimedOut();
            return;
        }
        if (isRepeatable(result) && mayRetry() && upstream.retries().trySpend()) {
            forwarder.metrics.recordRetry(route.service());
            // Jitter, so that requests that failed together are not retried together.
            long max = Math.max(1, forwarder.resilience.retry().jitter().toMillis());
            long pause = ThreadLocalRandom.current().nextLong(max) + 1;
            forwarder.vertx.setTimer(pause, _ -> attempt(result));
        } else {
            finish(FailureProblems.of(result, route.service()));
        }
    }

    void bodyTooLarge() {
        abort(forwarder.checks.tooLarge(route));
    }

    private void attempt(AttemptResult previousResult) {
        if (finished) {
            return;
        }
        InstanceChoice choice = upstream.choose(tried, traffic, priority);
        if (choice instanceof InstanceChoice.NoneLeft && previousResult == AttemptResult.BROKEN) {
            // The instance probably just closed an idle connection, so try it again.
            choice = upstream.choose(List.of(), traffic, priority);
        }
        switch (choice) {
            case InstanceChoice.Chosen(UpstreamInstance instance) -> {
                tried = with(tried, instance);
                current = new ProxyAttempt(this, instance);
                current.begin();
            }
            case InstanceChoice.Full _ -> {
                forwarder.metrics.recordShed(route.service(), priority, OverloadSource.SERVICE);
                finish(FailureProblems.serviceOverloaded(route.service()));
            }
            case InstanceChoice.NoneLeft _ ->
                    finish(FailureProblems.of(previousResult, route.service()));
        }
    }

    private boolean isRepeatable(AttemptResult result) {
        return result == AttemptResult.UNREACHABLE || call.isRepeatable();
    }

    private boolean mayRetry() {
        return tried.size() <= forwarder.resilience.retry().most() && remainingMillis() > 0;
    }

    private void requestFailed(Throwable failure) {
        if (failure instanceof HttpClosedException) {
            cancel();
        } else {
            abort(
                    GatewayProblem.MALFORMED_REQUEST.with(
                            "The request body is not framed as HTTP requires."));
            // The decoder closes the connection as soon as this method returns.
            call.flush();
        }
    }

    private void bodyTimedOut() {
        if (!finished) {
            finish(GatewayProblem.REQUEST_TIMEOUT.with("The request body did not arrive in time."));
        }
    }

    /** Aborts the exchange, because no caller waits for the response. */
    void cancel() {
        finished = true;
        if (current != null) {
            current.cancel();
        }
    }

    private void abort(Problem problem) {
        boolean wasFinished = finished;
        cancel();
        call.closeAfterResponse();
        if (!wasFinished || call.response().headWritten()) {
            GatewayResponses.sendProblem(call, problem);
        }
    }

    private void finish(Problem problem) {
        finished = true;
        if (problem.status() >= 500 && !FailureProblems.isOverload(problem)) {
            LOG.infof(
                    "%s %s failed with %d: %s Trace %s",
                    call.request().method(),
                    route.template(),
                    problem.status(),
                    problem.detail(),
                    call.trace().traceId());
        }
        handler.failed(problem);
    }

    private static List<UpstreamInstance> with(List<UpstreamInstance> some, UpstreamInstance one) {
        if (some.isEmpty()) {
            return List.of(one);
        }
        List<UpstreamInstance> more = new ArrayList<>(some);
        more.add(one);
        return more;
    }
}
