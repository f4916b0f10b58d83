package com.rechain.dao.user.identity.contact;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** notification-service learns how to reach people, but not by an address that proves nothing. */
@QuarkusTest
class ContactsIT {
    @Inject Primary primary;

    private final InternalApi internal = new InternalApi();

    @Test
    void onlyConfirmedAddressesAreTold() {
        Person ada = Person.create();
        Mailbox.markConfirmed(primary, ada.handle());
        ada.sends(Map.of("locale", "de-CH", "timeZone", "Europe/Zurich"))
                .header("If-Match", "*")
                .patch("/api/v1/users/me")
                .then()
                .statusCode(200);
        Person charles = Person.create();
        Person closed = Person.create();
        closed.asks().delete("/api/v1/users/me").then().statusCode(204);

        internal.contacts(List.of(ada.id(), charles.id(), closed.id(), Ids.next()))
                .then()
                .statusCode(200)
                .body("contacts", hasSize(2))
                .rootPath("contacts.find { it.id == '" + ada.id() + "' }")
                .body("address", equalTo(ada.email()))
                .body("handle", equalTo(ada.handle()))
                .body("locale", equalTo("de-CH"))
                .body("timeZone", equalTo("Europe/Zurich"))
                .body("displayName", equalTo("Person " + ada.handle()))
                .rootPath("contacts.find { it.id == '" + charles.id() + "' }")
                .body("address", equalTo(null));
    }

    @Test
    void onlyServicesMayAskAndForAThousandAtMost() {
        internal.contacts(List.of()).then().statusCode(200).body("contacts", hasSize(0));
        internal.contacts(Collections.nCopies(1_001, Ids.next())).then().statusCode(400);
        given().contentType(ContentType.JSON)
                .body(Map.of("ids", List.of()))
                .post("/internal/v1/contacts")
                .then()
                .statusCode(404);
    }
}
