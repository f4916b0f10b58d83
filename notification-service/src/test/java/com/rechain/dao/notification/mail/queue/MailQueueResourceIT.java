package com.rechain.dao.notification.mail.queue;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;

import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Only operators see the state of the mail queue. */
@QuarkusTest
class MailQueueResourceIT {
    private static final String PATH = "/api/v1/operator/mail";

    FakeUserService users;

    @Test
    void onlyOperatorsSeeHowManyMailsWait() {
        Inbox operator = new Inbox(UUID.randomUUID());
        users.appointOperator(operator.userId());

        operator.request()
                .get(PATH)
                .then()
                .statusCode(200)
                .body("waiting", greaterThanOrEqualTo(0));
        new Inbox(UUID.randomUUID()).request().get(PATH).then().statusCode(403);
        given().get(PATH).then().statusCode(401);
    }
}
