package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;

/** A gateway in front of two scripted instances of voting-service, anew for each test. */
abstract class TwoInstances {
    static final String GET = "/api/v1/proposals/1/tally";

    final ScriptedService one = ScriptedService.responding(200, "one");
    final ScriptedService other = ScriptedService.responding(200, "other");
    final GatewayUnderTest.Builder builder =
            GatewayUnderTest.builder()
                    .set("balance.voting-service", "ROUND_ROBIN")
                    .set("deadline.answer", "PT10S")
                    .set("deadline.attempt", "PT1S")
                    .set("resilience.slow-start", "PT0S")
                    .set("resilience.ejection.shortest", "PT0.1S");
    GatewayUnderTest gateway;

    @AfterEach
    void stop() {
        gateway.close();
        one.close();
        other.close();
    }

    void start() {
        gateway = builder.votings(one, other).start();
    }

    HttpResponse<String> get() throws Exception {
        return gateway.get(GET);
    }

    HttpResponse<String> put(String body) throws Exception {
        return gateway.send(
                gateway.request("/api/v1/proposals/1/ballot").PUT(BodyPublishers.ofString(body)));
    }
}
