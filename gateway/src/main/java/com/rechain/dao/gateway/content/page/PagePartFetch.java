package com.rechain.dao.gateway.content.page;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.proxy.forward.ResponseHandler;
import com.rechain.dao.gateway.proxy.forward.ServiceResponse;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.platform.lease.PagePartCacheRules;
import com.rechain.dao.platform.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Fetches one part of a page (one API response) with the caller's access token. */
final class PagePartFetch implements ResponseHandler, ServiceResponse.BodyCollector {
    static final String FRESHNESS = "Freshness-Token";

    private static final int MAX_BYTES = 4 << 20;

    /** The timeout for optional parts. */
    private static final long OPTIONAL_TIMEOUT_MILLIS = 1_000;

    private final Call call;
    private final PagePartKind kind;
    private final String address;
    private final boolean isRequired;
    private final Promise<Optional<Fetched>> outcome = Promise.promise();
    private @Nullable PagePartCacheRules mark;

    /**
     * @param mark the service's caching rules; null if the part must not be cached
     */
    record Fetched(PagePart part, @Nullable PagePartCacheRules mark) {}

    /**
     * @param isRequired whether the part is required; if so, its error becomes the caller's
     *     response
     */
    PagePartFetch(Call call, PagePartKind kind, String address, boolean isRequired) {
        this.call = call;
        this.kind = kind;
        this.address = address;
        this.isRequired = isRequired;
    }

    /** Starts the fetch. The result is empty if the service refuses, fails or times out. */
    Future<Optional<Fetched>> start(Forwarder forwarder, Route route) {
        Runnable cancel = forwarder.fetch(call, route, this);
        Runnable giveUp =
                () -> {
                    if (outcome.tryComplete(Optional.empty())) {
                        cancel.run();
                    }
                };
        call.end().always(giveUp);
        if (!isRequired) {
            long timer = call.vertx().setTimer(OPTIONAL_TIMEOUT_MILLIS, _ -> giveUp.run());
            outcome.future().onComplete(_ -> call.vertx().cancelTimer(timer));
        }
        return outcome.future();
    }

    @Override
    public HttpMethod method(Call of) {
        return HttpMethod.GET;
    }

    @Override
    public String uri(Call of) {
        return address;
    }

    @Override
    public void writeHeaders(RequestHeaders headers, Call of, MultiMap to, long remaining) {
        headers.writeGatewayHeaders(of, to, remaining);
        MultiMap from = of.request().headers();
        to.set(HttpHeaders.AUTHORIZATION, from.get(HttpHeaders.AUTHORIZATION));
        to.add(FRESHNESS, from.getAll(FRESHNESS));
        to.set(HttpHeaders.ACCEPT, "application/json");
        to.set(PagePartCacheRules.HEADER, "true");
    }

    @Override
    public void responded(ServiceResponse response) {
        if (response.status() == 200) {
            mark =
                    PagePartCacheRules.read(response.headers().get(PagePartCacheRules.HEADER))
                            .orElse(null);
            response.collect(MAX_BYTES, this);
            return;
        }
        outcome.tryComplete(Optional.empty());
        if (isRequired) {
            response.relayTo(call);
        } else {
            response.discard();
        }
    }

    @Override
    public void collected(Buffer body) {
        PagePart part;
        try {
            part = kind.read(body.getBytes());
        } catch (IOException _) {
            failed(GatewayProblem.BAD_GATEWAY.with("A service has answered with broken JSON."));
            return;
        }
        outcome.tryComplete(Optional.of(new Fetched(part, mark)));
    }

    @Override
    public void tooLarge(ServiceResponse.PartialBody body) {
        body.cancel();
        failed(GatewayProblem.BAD_GATEWAY.with("The answer of a service is too large for a page."));
    }

    @Override
    public void interrupted() {
        failed(GatewayProblem.BAD_GATEWAY.with("A service closed the connection in its answer."));
    }

    @Override
    public void failed(Problem problem) {
        if (outcome.tryComplete(Optional.empty()) && isRequired) {
            GatewayResponses.sendProblem(call, problem);
        }
    }
}
