package com.rechain.dao.gateway.proxy.health;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.gateway.proxy.upstream.Readiness;
import com.rechain.dao.gateway.proxy.upstream.UpstreamInstance;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.encoding.UncheckedJson;
import io.vertx.core.http.HttpHeaders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code GET /health}: the state of each service according to the last readiness checks. The status
 * is 200 if each service has a ready instance, else 503. A service that is not {@linkplain
 * Service#isEssential essential} only degrades the platform. Shows no addresses.
 */
public final class HealthPage implements LocalPage {
    /** The state of one service, or of all together. */
    public enum State {
        /** All instances are ready. */
        UP,
        /** Some instances are ready. */
        DEGRADED,
        /** No instance is ready. */
        DOWN
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Upstreams upstreams;

    public HealthPage(Upstreams upstreams) {
        this.upstreams = upstreams;
    }

    @Override
    public void respond(Call call) {
        Map<String, ServiceState> services = new LinkedHashMap<>();
        State worst = State.UP;
        for (Service service : Service.values()) {
            ServiceState state = state(upstreams.of(service).instances());
            services.put(service.label(), state);
            State effect = effect(service, state.status());
            worst = effect.compareTo(worst) > 0 ? effect : worst;
        }
        call.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
        call.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        int status = worst == State.DOWN ? 503 : 200;
        GatewayResponses.send(call, status, UncheckedJson.bytes(JSON, new Health(worst, services)));
    }

    private static State effect(Service service, State state) {
        return state == State.DOWN && !service.isEssential() ? State.DEGRADED : state;
    }

    private static ServiceState state(List<UpstreamInstance> instances) {
        long ready = instances.stream().filter(i -> i.readiness() == Readiness.READY).count();
        State state =
                ready == 0 ? State.DOWN : ready < instances.size() ? State.DEGRADED : State.UP;
        return new ServiceState(state, ready, instances.size());
    }

    record Health(State status, Map<String, ServiceState> services) {}

    record ServiceState(State status, long ready, long instances) {}
}
