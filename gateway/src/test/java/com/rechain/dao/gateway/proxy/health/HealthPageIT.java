package com.rechain.dao.gateway.proxy.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import java.net.http.HttpResponse;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class HealthPageIT {
    @Test
    void thePlatformIsOnlyDegradedWithoutNotificationsAndFiles() throws Exception {
        try (ScriptedService service = ScriptedService.responding(200, "fine");
                GatewayUnderTest gateway =
                        GatewayUnderTest.builder()
                                .users(service)
                                .proposals(service)
                                .votings(service)
                                .start()) {
            Awaitility.await().until(() -> gateway.get("/health").statusCode() == 200);

            HttpResponse<String> health = gateway.get("/health");

            assertThat(health.body())
                    .startsWith("{\"status\":\"DEGRADED\"")
                    .contains("\"notification-service\":{\"status\":\"DOWN\"")
                    .contains("\"media-service\":{\"status\":\"DOWN\"");
        }
    }
}
