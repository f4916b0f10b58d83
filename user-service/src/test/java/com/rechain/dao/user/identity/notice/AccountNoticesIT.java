package com.rechain.dao.user.identity.notice;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.RequestedMails;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The holder of an account is told when a password or a token opens it that did not before. */
@QuarkusTest
class AccountNoticesIT {
    BackingServices backing;
    @Inject Primary primary;

    private Person ada;

    @BeforeEach
    void aConfirmedAccount() {
        ada = Person.create();
        Mailbox.markConfirmed(primary, ada.handle());
    }

    @Test
    void aChangedPasswordIsToldAndAFailedAttemptIsNot() {
        changesPassword("not the present password").then().statusCode(403);
        changesPassword(PASSWORD).then().statusCode(204);

        assertThat(new RequestedMails(backing).await(ada, "PASSWORD_CHANGED"))
                .containsOnlyOnce("PASSWORD_CHANGED");
    }

    @Test
    void aNewTokenForAProgramIsTold() {
        ada.sends(
                        Map.of(
                                "name",
                                "Script",
                                "scope",
                                "READ",
                                "expiresInDays",
                                30,
                                "currentPassword",
                                PASSWORD))
                .post("/api/v1/users/me/tokens")
                .then()
                .statusCode(201);

        assertThat(new RequestedMails(backing).await(ada, "PROGRAM_TOKEN_CREATED"))
                .containsOnlyOnce("PROGRAM_TOKEN_CREATED");
    }

    private Response changesPassword(String current) {
        return ada.sends(
                        Map.of(
                                "currentPassword",
                                current,
                                "newPassword",
                                "a quite different row of words"))
                .post("/api/v1/auth/change-password");
    }
}
