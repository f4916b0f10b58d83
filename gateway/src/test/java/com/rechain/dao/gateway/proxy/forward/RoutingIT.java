package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each public path reaches its service, and other paths reach none. */
class RoutingIT {
    @AutoClose
    private static final ScriptedService USERS = ScriptedService.responding(200, "users");

    @AutoClose
    private static final ScriptedService PROPOSALS = ScriptedService.responding(200, "proposals");

    @AutoClose
    private static final ScriptedService VOTINGS = ScriptedService.responding(200, "votings");

    @AutoClose
    private static final ScriptedService NOTIFICATIONS =
            ScriptedService.responding(200, "notifications");

    @AutoClose
    private static final ScriptedService MEDIAS = ScriptedService.responding(200, "medias");

    @AutoClose
    private static final GatewayUnderTest GATEWAY =
            GatewayUnderTest.builder()
                    .users(USERS)
                    .proposals(PROPOSALS)
                    .votings(VOTINGS)
                    .notifications(NOTIFICATIONS)
                    .medias(MEDIAS)
                    .start();

    @ParameterizedTest
    @CsvSource({
        "/api/v1/auth/sessions, users",
        "/api/v1/spaces/x/weights, users",
        "/.well-known/jwks.json, users",
        "/api/v1/proposals?state=ACTIVE, proposals",
        "/api/v1/proposals/1/comments, proposals",
        "/api/v1/proposals/1/tally, votings",
        "/api/v1/users/me/pending-votes, votings",
        "/links/abc, users",
        "/sign-in/callback?code=a, users",
        "/api/v1/space-templates, users",
        "/api/v1/notifications, notifications",
        "/api/v1/spaces/x/webhooks/1/attempts, notifications",
        "/unsubscribe/abc, notifications",
        "/api/v1/uploads/1, medias",
        "/images/abc-400.webp, medias",
        "/files/abc?until=1&signature=b, medias"
    })
    void everyPathReachesItsService(String path, String body) throws Exception {
        HttpResponse<String> response = GATEWAY.get(path);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo(body);
    }

    @ParameterizedTest
    @CsvSource({
        "/internal/v1/spaces/1",
        "/q/health",
        "/q/metrics",
        "/api/v1/internal",
        "/api/v2/users",
        "/api/v1"
    })
    void otherPathsGet404(String path) throws Exception {
        HttpResponse<String> response = GATEWAY.get(path);

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).contains("\"code\":\"not-found\"");
        assertThat(USERS.received()).noneMatch(request -> request.uri().equals(path));
    }
}
