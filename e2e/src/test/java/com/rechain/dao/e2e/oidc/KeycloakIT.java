package com.rechain.dao.e2e.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.settings.ShippedPlatform;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.test.backing.SharedBacking;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** People sign in to the platform with Keycloak. */
@Isolated("starts services of its own")
class KeycloakIT {
    private static final Duration READY_LIMIT = Duration.ofMinutes(5);
    private static final String VERIFIED = Community.freshHandle();
    private static final String UNVERIFIED = Community.freshHandle();

    private static @Nullable Keycloak keycloak;
    private static @Nullable Fleet fleet;
    private static ApiClient anyone;

    @BeforeAll
    static void start() throws Exception {
        Optional<Path> distribution = Keycloak.unpacked();
        assumeTrue(
                distribution.isPresent(),
                "Keycloak is not unpacked: the Maven profile keycloak (-Pkeycloak) fetches it");
        Path state = Path.of("target", "keycloak-state").toAbsolutePath();
        keycloak = new Keycloak(distribution.get(), state);
        String issuer = keycloak.issuer();
        fleet =
                new ShippedPlatform(
                                SharedBacking.get(),
                                state,
                                shipped -> withProvider(shipped, issuer))
                        .fleet();
        String publicUrl =
                fleet.of(ServiceName.USER_SERVICE).getFirst().variables().get("DAO_PUBLIC_URL");
        keycloak.start(
                Map.of(
                        "returnAddress",
                        publicUrl + "/sign-in/callback",
                        "verified",
                        VERIFIED,
                        "unverified",
                        UNVERIFIED,
                        "password",
                        Community.PASSWORD));
        // The other services are not needed to sign in.
        for (ServiceName service : List.of(ServiceName.USER_SERVICE, ServiceName.GATEWAY)) {
            ServiceInstance instance = fleet.of(service).getFirst();
            instance.server().start();
            instance.server().awaitReady(READY_LIMIT);
        }
        anyone = ApiClient.of(URI.create(fleet.url()));
        Waiting.until(
                () -> anyone.get("/health").json().at("/services/user-service/status").asText(),
                "UP"::equals);
    }

    private static FleetSettings withProvider(FleetSettings shipped, String issuer) {
        ServiceName users = ServiceName.USER_SERVICE;
        return shipped.withVariable(users, "DAO_OIDC_ISSUER", issuer)
                .withVariable(users, "DAO_OIDC_CLIENT_ID", Keycloak.CLIENT_ID)
                .withVariable(users, "DAO_OIDC_CLIENT_SECRET", Keycloak.CLIENT_SECRET)
                .withVariable(users, "DAO_OIDC_NAME", "Members");
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
        if (keycloak != null) {
            keycloak.close();
        }
    }

    @Test
    void aMemberGetsAnAccountAndSignsInToItAgain() throws Exception {
        assertThat(anyone.get("/api/v1/auth/oidc").orFail().text("name")).isEqualTo("Members");

        Reply first = signIn(VERIFIED);
        Reply second = signIn(VERIFIED);

        assertThat(first.json().at("/user/handle").asText()).isEqualTo(VERIFIED);
        assertThat(first.json().at("/user/displayName").asText()).isEqualTo("Ada Lovelace");
        assertThat(first.json().at("/user/email").asText()).isEqualTo(VERIFIED + "@example.org");
        assertThat(first.json().at("/user/emailVerifiedAt").isTextual()).isTrue();
        assertThat(second.json().at("/user/id")).isEqualTo(first.json().at("/user/id"));
        Reply profile = anyone.as(second.text("accessToken")).get("/api/v1/users/me").orFail();
        assertThat(profile.text("handle")).isEqualTo(VERIFIED);
    }

    @Test
    void anAddressThatKeycloakHasNotVerifiedIsNotConfirmed() throws Exception {
        Reply signedIn = signIn(UNVERIFIED);

        assertThat(signedIn.json().at("/user/emailVerifiedAt").isNull()).isTrue();
    }

    /** Signs in with a new browser. */
    private static Reply signIn(String username) throws Exception {
        Reply begun = anyone.post("/api/v1/auth/oidc/begin", Map.of()).orFail();
        String cookie = begun.header("Set-Cookie").split(";", 2)[0];

        URI back = new LoginPage().signIn(begun.text("url"), username, Community.PASSWORD);

        assertThat(back.getPath()).isEqualTo("/sign-in/callback");
        // The page is for people. Programs use what is in its address.
        assertThat(anyone.get(back.getPath() + "?" + back.getRawQuery()).orFail().body())
                .contains("Members");
        Map<String, String> parameters = parameters(back.getRawQuery());
        return anyone.with("Cookie", cookie)
                .post(
                        "/api/v1/auth/oidc/finish",
                        Map.of("code", parameters.get("code"), "state", parameters.get("state")))
                .orFail();
    }

    private static Map<String, String> parameters(String query) {
        return Arrays.stream(query.split("&", -1))
                .map(parameter -> parameter.split("=", 2))
                .collect(
                        Collectors.toMap(
                                parts -> parts[0],
                                parts -> URLDecoder.decode(parts[1], StandardCharsets.UTF_8)));
    }
}
