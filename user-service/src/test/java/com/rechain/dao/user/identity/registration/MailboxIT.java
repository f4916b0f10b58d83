package com.rechain.dao.user.identity.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** A confirmed mailbox has one account, whether its domain is written in Unicode or in Punycode. */
@QuarkusTest
class MailboxIT {
    private static final String UNICODE = "@müller.example";
    private static final String PUNYCODE = "@xn--mller-kva.example";

    @Inject Primary primary;

    @Test
    void oneMailboxHasOneAccountInAllSpellingsOfItsDomain() {
        for (List<String> order : List.of(List.of(UNICODE, PUNYCODE), List.of(PUNYCODE, UNICODE))) {
            String name = Person.newHandle();
            Person.register(name, name + order.getFirst()).then().statusCode(201);
            Mailbox.markConfirmed(primary, name);

            Person.register(Person.newHandle(), name + order.getLast())
                    .then()
                    .statusCode(409)
                    .body("code", equalTo("email-taken"))
                    .body("errors[0].field", equalTo("email"));

            signIn(name + order.getFirst()).then().statusCode(200);
            signIn(name + order.getLast()).then().statusCode(200);
        }
    }

    @Test
    void twoOlderAccountsWithOneMailboxBothStillSignIn() {
        String name = Person.newHandle();
        String second = Person.newHandle();
        Person.register(name, name + UNICODE).then().statusCode(201);
        Person.register(second, second + "@example.org").then().statusCode(201);
        moves(second, name + PUNYCODE);

        signIn(name + UNICODE).then().statusCode(200).body("user.handle", equalTo(name));
        signIn(name + PUNYCODE).then().statusCode(200).body("user.handle", equalTo(second));
    }

    @Test
    void ofTwoConcurrentRegistrationsOfBothSpellingsOneHasTheAddress() throws Exception {
        try (ExecutorService both = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 5; round++) {
                String name = Person.newHandle();
                Future<Response> first = both.submit(() -> registers(name + UNICODE));
                Future<Response> second = both.submit(() -> registers(name + PUNYCODE));

                // Who comes second is refused, or waits for the address if the first was stored.
                assertThat(List.of(first.get().statusCode(), second.get().statusCode()))
                        .contains(201)
                        .isSubsetOf(201, 409);
                assertThat(holders(name)).isEqualTo(1);
            }
        }
    }

    @Test
    void anImportFindsAMemberByEitherSpelling() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        moves(owner.handle(), owner.handle() + PUNYCODE);

        owner.asks()
                .contentType("text/csv; charset=utf-8")
                .body("email,weight\n" + owner.handle() + UNICODE + ",7\n")
                .post("/api/v1/spaces/{id}/weights", space)
                .then()
                .statusCode(200)
                .body("changed", equalTo(1));
    }

    private int holders(String name) {
        return Sql.of("SELECT COUNT(*) FROM account WHERE email_key IN (?, ?)")
                .with(name + UNICODE, name + PUNYCODE)
                .first(primary, row -> row.getInt(1))
                .orElseThrow();
    }

    /** Registers, and retries after a 503 because both registrations waited for the same lock. */
    private static Response registers(String email) {
        Response response;
        do {
            response = Person.register(Person.newHandle(), email);
        } while (response.statusCode() == 503);
        return response;
    }

    private static Response signIn(String email) {
        return Person.signIn(email, Person.PASSWORD, Person.anAddress());
    }

    private void moves(String handle, String email) {
        Sql.of(
                        "UPDATE account SET email = ?, email_key = ?, email_verified_at = UTC_TIMESTAMP(6) WHERE handle = ?")
                .with(email)
                .with(email)
                .with(handle)
                .update(primary);
    }
}
