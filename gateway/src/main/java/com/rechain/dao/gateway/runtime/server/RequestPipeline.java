package com.rechain.dao.gateway.runtime.server;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.admission.auth.AuthVerdict;
import com.rechain.dao.gateway.admission.auth.TokenCheck;
import com.rechain.dao.gateway.admission.rate.RateLimiter;
import com.rechain.dao.gateway.content.cache.MicroCache;
import com.rechain.dao.gateway.content.page.Pages;
import com.rechain.dao.gateway.content.site.GatewayPages;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.proxy.measure.GatewayMetrics;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.http.RequestChecks;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.gateway.request.route.PublicRoutes;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.RouteTable;
import com.rechain.dao.gateway.request.route.Traffic;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.security.VerifiedToken;
import com.rechain.dao.platform.telemetry.Tracing;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/** Runs each request through the checks and then to a page, the cache or a service. */
final class RequestPipeline implements Handler<HttpServerRequest> {
    /** The status that metrics show when the caller disconnected before the response was sent. */
    private static final int CALLER_DISCONNECTED = 499;

    private final Vertx vertx;
    private final RouteTable routes;
    private final GatewayPages pages;
    private final RequestChecks checks;
    private final RequestHeaders headers;
    private final TokenCheck tokens;
    private final RateLimiter limiter;
    private final Forwarder forwarder;
    private final MicroCache cache;
    private final Pages appPages;
    private final GatewayMetrics metrics;
    private final Draining draining;
    private final Tracing tracing;

    RequestPipeline(Vertx vertx, Gateway gateway, Forwarder forwarder) {
        this.vertx = vertx;
        this.routes = gateway.routes();
        this.pages = gateway.pages();
        this.checks = gateway.checks();
        this.headers = gateway.headers();
        this.tokens = gateway.tokens();
        this.limiter = gateway.limiter();
        this.cache = gateway.cache();
        this.appPages = gateway.appPages();
        this.metrics = gateway.metrics();
        this.draining = gateway.draining();
        this.tracing = gateway.tracing();
        this.forwarder = forwarder;
    }

    @Override
    public void handle(HttpServerRequest request) {
        if (Call.followsLastRequest(request)) {
            return;
        }
        Call call = new Call(vertx, request, tracing);
        if (draining.hasBegun()) {
            call.drainConnection();
        }
        headers.readForwarding(call);
        Problem refusal = checks.refusal(call);
        Route route = refusal == null ? routes.find(request.uri()) : null;
        track(call, route);
        if (call.callerDisconnected()) {
            return;
        }
        if (refusal != null) {
            GatewayResponses.sendProblem(call, refusal);
        } else if (route == null) {
            handlePage(call);
        } else {
            handleRoute(call, route);
        }
    }

    private void handleRoute(Call call, Route route) {
        Problem refusal = checks.refusal(call, route);
        if (refusal != null) {
            GatewayResponses.sendProblem(call, refusal);
            return;
        }
        switch (tokens.verdict(call.request())) {
            case AuthVerdict.Anonymous _ -> respond(call, route, null);
            case AuthVerdict.Genuine(VerifiedToken token) -> respond(call, route, token);
            case AuthVerdict.Ignored _ -> {
                tokens.ignoreToken(call.request());
                respond(call, route, null);
            }
            case AuthVerdict.Refused(Problem problem) ->
                    GatewayResponses.sendProblem(call, problem);
        }
    }

    private void respond(Call call, Route route, @Nullable VerifiedToken token) {
        limiter.admit(
                call,
                route,
                token,
                Pages.isPage(route)
                        ? () -> appPages.respond(call, route, token, forwarder)
                        : () -> cache.respond(call, route, forwarder));
    }

    private void handlePage(Call call) {
        HttpServerRequest request = call.request();
        LocalPage page = pages.find(request);
        if (page == null) {
            GatewayResponses.sendProblem(
                    call, GatewayProblem.NOT_FOUND.with("No route or page exists at this path."));
        } else if (page.methods().contains(request.method())) {
            page.respond(call);
        } else {
            GatewayResponses.sendProblem(call, RequestChecks.notAllowed(call, page.methods()));
        }
    }

    private void track(Call call, @Nullable Route route) {
        boolean stream = route != null && route.traffic() == Traffic.STREAM;
        if (!stream) {
            draining.recordRequestStart();
        }
        call.end()
                .always(() -> {
                    if (!stream) {
                        draining.recordRequestEnd();
                    }
                    measure(call, route);
                });
    }

    private void measure(Call call, @Nullable Route route) {
        int status =
                call.response().ended() ? call.response().getStatusCode() : CALLER_DISCONNECTED;
        long nanos = System.nanoTime() - call.startedAt();
        HttpMethod method = call.request().method();
        String template = route == null ? null : route.template();
        metrics.recordResponse(
                template == null ? pages.template(call.request()) : template,
                method,
                status,
                nanos);
        call.step().endRequest(PublicRoutes.nameOf(method), template, status);
    }
}
