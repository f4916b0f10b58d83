package com.rechain.dao.gateway.runtime.process;

import com.rechain.dao.gateway.runtime.server.Gateway;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Reports the gateway as ready from the end of its warm-up until it begins to drain. It first waits
 * up to a minute for the keys of access tokens, unless user-service is down. Apart from that, the
 * state of the services does not matter: without them the gateway still sends proper errors, and
 * removing all gateways from the load balancer would hide the cause.
 */
@Readiness
@ApplicationScoped
public class GatewayReadiness implements HealthCheck {
    private final Gateway gateway;

    GatewayReadiness(Gateway gateway) {
        this.gateway = gateway;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("listening").status(gateway.isReady()).build();
    }
}
