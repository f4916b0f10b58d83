package com.rechain.dao.test.backing;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.fake.FakeServices;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(
        value = BackingServicesResource.class,
        initArgs = @ResourceArg(name = "schema", value = "voting"))
@WithTestResource(FakeServices.class)
class BackingServicesResourceIT {
    BackingServices backing;
    FakeUserService users;
    @Inject MovableClock clock;

    @ConfigProperty(name = "DAO_DB_PRIMARY_URL")
    String url;

    @ConfigProperty(name = "DAO_DB_USERNAME")
    String username;

    @ConfigProperty(name = "DAO_DB_PASSWORD")
    String password;

    @ConfigProperty(name = "DAO_USER_SERVICE_URL")
    String userServiceUrl;

    @Test
    void theServiceUnderTestReachesItsSchema() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, username, password)) {
            assertThat(connection.getCatalog()).isEqualTo("voting");
        }
    }

    @Test
    void theTestControlsTheServersOfTheServiceUnderTest() {
        assertThat(url).contains(backing.primary().server().address());

        backing.redis().kill();
        assertThat(backing.redis().alive()).isFalse();
        backing.redis().start();
        backing.redis().awaitReady();
        assertThat(backing.redis().alive()).isTrue();
    }

    @RepeatedTest(2)
    void aTestInheritsNoStoppedClockAndNoOutage() throws Exception {
        assertThat(clock.instant()).isAfter(Instant.EPOCH);
        URI list = URI.create(users.url() + "/api/v1/users");
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(list).build();
            assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
        }

        clock.stopAt(Instant.EPOCH);
        users.startOutage();
    }

    @Test
    void theFakeGivenToTheTestIsTheOneTheServiceTalksTo() {
        assertThat(users.url()).isEqualTo(userServiceUrl);
    }
}
