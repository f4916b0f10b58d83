package com.rechain.dao.gateway.runtime.server;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.admission.auth.AuthVerdict;
import com.rechain.dao.gateway.content.page.PageAssembler;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.http.RequestChecks;
import com.rechain.dao.gateway.request.route.PublicRoutes;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.Traffic;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.security.VerifiedToken;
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
    private final Gateway gateway;
    private final Forwarder forwarder;

    RequestPipeline(Vertx vertx, Gateway gateway, Forwarder forwarder) {
        this.vertx = vertx;
        this.gateway = gateway;
        this.forwarder = forwarder;
    }

    @Override
    public void handle(HttpServerRequest request) {
        if (Call.followsLastRequest(request)) {
            return;
        }
        Call call = new Call(vertx, request, gateway.tracing());
        if (gateway.draining().hasBegun()) {
            call.drainConnection();
        }
        gateway.headers().readForwarding(call);
        Problem refusal = gateway.checks().refusal(call);
        Route route = refusal == null ? gateway.routes().find(request.uri()) : null;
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
        Problem refusal = gateway.checks().refusal(call, route);
        if (refusal != null) {
            GatewayResponses.sendProblem(call, refusal);
            return;
        }
        switch (gateway.tokens().verdict(call.request())) {
            case AuthVerdict.Anonymous _ -> respond(call, route, null);
            case AuthVerdict.Genuine(VerifiedToken token) -> respond(call, route, token);
            case AuthVerdict.Ignored _ -> {
                gateway.tokens().ignoreToken(call.request());
                respond(call, route, null);
            }
            case AuthVerdict.Refused(Problem problem) ->
                    GatewayResponses.sendProblem(call, problem);
        }
    }

    private void respond(Call call, Route route, @Nullable VerifiedToken token) {
        Runnable forward =
                PageAssembler.isPage(route)
                        ? () -> gateway.pageAssembler().respond(call, route, token, forwarder)
                        : () -> gateway.cache().respond(call, route, forwarder);
        gateway.limiter().admit(call, route, token, forward);
    }

    private void handlePage(Call call) {
        HttpServerRequest request = call.request();
        LocalPage page = gateway.pages().find(request);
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
            gateway.draining().recordRequestStart();
        }
        call.end()
                .always(() -> {
                    if (!stream) {
                        gateway.draining().recordRequestEnd();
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
        String uri = template == null ? gateway.pages().template(call.request()) : template;
        gateway.metrics().recordResponse(uri, method, status, nanos);
        call.span().endRequest(PublicRoutes.nameOf(method), template, status);
    }
}
