package com.rechain.dao.user.identity.link.page;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Parallel;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Opening a link changes nothing. Using it does, and only once. */
@QuarkusTest
class LinkPageIT {
    private static final String ONE_MORE = "/api/v1/users/me/email/confirmation";

    @Inject Primary primary;
    @Inject Mailbox mailbox;
    private final InternalApi internal = new InternalApi();

    @Test
    void openingALinkLeadsToTheWebAppAndChangesNothing() {
        Person ada = Person.create();
        String path = mailbox.path(ada.email(), LinkKind.CONFIRM_ADDRESS);

        browser()
                .get(path)
                .then()
                .statusCode(303)
                .header("Location", equalTo(path.replace("/links/", "/link#")))
                .header("Cache-Control", equalTo("no-store"))
                .header("Referrer-Policy", equalTo("no-referrer"));
        given().get(path).then().statusCode(200).body("words.handle", equalTo(ada.handle()));
        given().head(path).then().statusCode(200);
        browser().get("/links/{token}", "a\"b").then().header("Location", equalTo("/link#a%22b"));

        ada.asks().get("/api/v1/users/me").then().body("emailVerifiedAt", equalTo(null));
    }

    @Test
    void ofManyPressesOfTheButtonOneDoesIt() throws Exception {
        Person ada = Person.create();
        String path = mailbox.path(ada.email(), LinkKind.CONFIRM_ADDRESS);

        List<Integer> statuses = Parallel.inParallel(5, () -> Mailbox.press(path).statusCode());

        assertThat(statuses).containsOnly(200, 410);
        assertThat(Collections.frequency(statuses, 200)).isEqualTo(1);
        given().get(path)
                .then()
                .statusCode(410)
                .body("state", equalTo("USED"))
                .body("kind", equalTo("CONFIRM_ADDRESS"));
    }

    @Test
    void anExpiredLinkDoesNothing() {
        Person ada = Person.create();
        String path = mailbox.path(ada.email(), LinkKind.CONFIRM_ADDRESS);
        Sql.of("UPDATE mail_link SET expires_at = ? WHERE address = ?", Instant.now(), ada.email())
                .update(primary);

        given().get(path).then().statusCode(410);
        Mailbox.press(path).then().statusCode(410);

        ada.asks().get("/api/v1/users/me").then().body("emailVerifiedAt", equalTo(null));
    }

    @Test
    void unknownLinksAreNotFound() {
        given().get("/links/nonsense").then().statusCode(404);
        Mailbox.press("/links/" + "A".repeat(43)).then().statusCode(404);
        given().get("/api/v1/links/nonsense")
                .then()
                .statusCode(404)
                .body("code", equalTo("not-found"));
    }

    @Test
    void theWebAppShowsAndUsesLinksAsJson() {
        Person ada = Person.create();
        String path = "/api/v1" + mailbox.path(ada.email(), LinkKind.CONFIRM_ADDRESS);

        given().get(path)
                .then()
                .statusCode(200)
                .body("kind", equalTo("CONFIRM_ADDRESS"))
                .body("address", equalTo(ada.email()))
                .body("words.handle", equalTo(ada.handle()));
        given().contentType(ContentType.JSON)
                .body(Map.of())
                .post(path)
                .then()
                .statusCode(200)
                .body("kind", equalTo("CONFIRM_ADDRESS"));
        given().contentType(ContentType.JSON)
                .body(Map.of())
                .post(path)
                .then()
                .statusCode(410)
                .body("code", equalTo("link-closed"))
                .body("state", equalTo("USED"))
                .body("detail", containsString("nothing left to do"));
    }

    @Test
    void otherServicesLearnWhetherToMailALink() {
        Person ada = Person.create();
        UUID first = mailbox.links(ada.email(), LinkKind.CONFIRM_ADDRESS).getFirst();
        internal.link(first).then().statusCode(200).body("state", equalTo("OPEN"));

        ada.asks().post(ONE_MORE).then().statusCode(202);

        internal.link(first).then().body("state", equalTo("REVOKED"));
        internal.link(Ids.next()).then().statusCode(404);
        given().post("/internal/v1/links/{id}", first).then().statusCode(404);
    }

    private static RequestSpecification browser() {
        return given().accept("text/html,*/*;q=0.8").redirects().follow(false);
    }
}
