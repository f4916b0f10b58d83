package com.rechain.dao.user.identity.login.throttle;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The limits count by the network of the address that the gateway forwards. */
@QuarkusTest
class ForwardedAddressIT {
    private final String mailbox = UUID.randomUUID() + "@example.org";

    @Test
    void anIpv6NetworkIsOneClient() {
        for (int i = 1; i <= 5; i++) {
            assertThat(askForAMailFrom("2001:db8:1:2::" + i)).isEqualTo(202);
        }

        assertThat(askForAMailFrom("2001:db8:1:2:a:b:c:80")).isEqualTo(429);
        assertThat(askForAMailFrom("2001:db8:1:3::1")).isEqualTo(202);
    }

    private int askForAMailFrom(String address) {
        return given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", address + ", 10.0.0.1")
                .body(Map.of("email", mailbox))
                .post("/api/v1/auth/login/mail")
                .statusCode();
    }
}
