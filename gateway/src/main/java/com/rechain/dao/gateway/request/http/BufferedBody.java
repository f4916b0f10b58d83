package com.rechain.dao.gateway.request.http;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.platform.problem.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Consumer;

/** Reads the body of a request that the gateway answers itself. Keeps it in memory. */
public final class BufferedBody {
    private static final long TIMEOUT_MILLIS = 10_000;

    private final Call call;
    private final int limit;
    private final Consumer<Buffer> onBody;
    private final Buffer body = Buffer.buffer();
    private final long timeoutTimer;
    private boolean finished;

    private BufferedBody(Call call, int limit, Consumer<Buffer> onBody) {
        this.call = call;
        this.limit = limit;
        this.onBody = onBody;
        this.timeoutTimer = call.vertx().setTimer(TIMEOUT_MILLIS, _ -> refuse(tooSlow()));
    }

    /**
     * Passes the whole body to {@code then}. If it has more than {@code limit} bytes or takes more
     * than ten seconds, the caller gets an error instead.
     */
    public static void read(Call call, int limit, Consumer<Buffer> then) {
        if (call.hasBody()) {
            new BufferedBody(call, limit, then).read();
        } else {
            then.accept(Buffer.buffer());
        }
    }

    private void read() {
        HttpServerRequest request = call.request();
        request.exceptionHandler(_ -> finish());
        request.handler(this::add);
        request.endHandler(_ -> end());
        call.sendContinue();
        request.resume();
    }

    private void add(Buffer chunk) {
        if (finished) {
            return;
        }
        if (body.length() + chunk.length() > limit) {
            refuse(
                    GatewayProblem.PAYLOAD_TOO_LARGE.with(
                            "The body may have at most %d bytes.".formatted(limit)));
        } else {
            body.appendBuffer(chunk);
        }
    }

    private void end() {
        if (finish()) {
            call.markBodyRead();
            onBody.accept(body);
        }
    }

    private void refuse(Problem problem) {
        if (finish()) {
            GatewayResponses.sendProblem(call, problem);
        }
    }

    /** Marks the read as finished; returns false if it already was. */
    private boolean finish() {
        boolean wasFinished = finished;
        finished = true;
        call.vertx().cancelTimer(timeoutTimer);
        return !wasFinished;
    }

    private static Problem tooSlow() {
        return GatewayProblem.REQUEST_TIMEOUT.with(
                "The body did not arrive within %d seconds.".formatted(TIMEOUT_MILLIS / 1000));
    }
}
