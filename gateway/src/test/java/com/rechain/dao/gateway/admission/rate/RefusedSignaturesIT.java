package com.rechain.dao.gateway.admission.rate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.gateway.support.Tokens;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With a limit of one refused signature a minute. */
class RefusedSignaturesIT {
    private static final String HALL = "192.0.2.1";

    private final ScriptedService service =
            ScriptedService.handling(request -> {
                if (request.path().contains("forged")) {
                    request.response()
                            .setStatusCode(403)
                            .putHeader(RefusedSignatureLimit.HEADER, "true")
                            .end();
                } else if (!request.path().contains("slow")) {
                    request.response()
                            .setStatusCode(request.path().contains("stale") ? 409 : 201)
                            .end();
                }
            });
    private final GatewayUnderTest gateway =
            GatewayUnderTest.builder()
                    .users(service)
                    .votings(service)
                    .set("forwarded.trusted-proxies", "127.0.0.1")
                    .set("deadline.answer", "PT2M")
                    .set("rate-limits.refused-signatures-per-address", "1")
                    .start();

    @AfterEach
    void stop() throws Exception {
        gateway.close();
        service.close();
    }

    @Test
    void onlyRefusedSignaturesCountAndOnlyForTheirAddress() throws Exception {
        for (int holder = 0; holder < 5; holder++) {
            assertThat(status(ballot("stale", HALL))).isEqualTo(409);
            assertThat(status(ballot("honest", HALL))).isEqualTo(201);
        }
        assertThat(status(ballot("forged", HALL))).isEqualTo(403);

        HttpResponse<String> refused = gateway.send(ballot("forged", HALL));

        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.body()).contains("refused-signatures-per-address");
        assertThat(status(ballot("honest", "192.0.2.2"))).isEqualTo(201);
    }

    @Test
    void anAccountIsStoppedOnlyOnceItHasSentOne() throws Exception {
        await().until(gateway.gateway()::hasKeys);
        HttpRequest.Builder forged = signedIn(ballot("forged", HALL));

        assertThat(List.of(status(forged), status(forged))).containsExactly(403, 429);
        assertThat(status(signedIn(ballot("honest", HALL)))).isEqualTo(201);
    }

    @Test
    void aGuestWhoHangsUpIsCounted() {
        var waiting =
                gateway.http()
                        .sendAsync(
                                ballot("slow", HALL).build(),
                                HttpResponse.BodyHandlers.discarding());
        await().until(() ->
                service.received().stream().anyMatch(seen -> seen.uri().contains("slow")));

        waiting.cancel(true);

        await().until(() -> status(ballot("honest", HALL)) == 429);
    }

    private HttpRequest.Builder ballot(String proposal, String address) {
        return gateway.request("/api/v1/proposals/" + proposal + "/ballot")
                .PUT(HttpRequest.BodyPublishers.noBody())
                .header("X-Forwarded-For", address);
    }

    private static HttpRequest.Builder signedIn(HttpRequest.Builder request) {
        return request.header(
                "Authorization",
                "Bearer "
                        + Tokens.TRUSTED.signed(
                                claims -> claims.setSubject(UUID.randomUUID().toString()),
                                _ -> {}));
    }

    private int status(HttpRequest.Builder request) throws Exception {
        return gateway.send(request).statusCode();
    }
}
