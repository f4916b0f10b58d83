package com.rechain.dao.user.operator;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The audit log records what operators did, and who got which role in a space. */
@QuarkusTest
class AuditLogIT {
    private static final String LOG = "/api/v1/operator/audit-log";

    private Person operator;

    @BeforeEach
    void signIn() {
        operator = PlatformOperator.signedIn();
    }

    @Test
    void whatHappensToAnAccountIsRecordedOnce() {
        Person ada = Person.create();
        String role = "/api/v1/operator/operators/{id}";
        String suspension = "/api/v1/operator/accounts/{id}/suspension";
        for (int twice = 0; twice < 2; twice++) {
            operator.asks().put(role, ada.id());
        }
        for (int twice = 0; twice < 2; twice++) {
            operator.asks().delete(role, ada.id());
        }
        for (int twice = 0; twice < 2; twice++) {
            operator.sends(Map.of("reason", "Sells watches.")).put(suspension, ada.id());
        }
        for (int twice = 0; twice < 2; twice++) {
            operator.asks().delete(suspension, ada.id());
        }

        log("userId=" + ada.id())
                .then()
                .statusCode(200)
                .body(
                        "items.kind",
                        contains(
                                "ACCOUNT_RESTORED",
                                "ACCOUNT_SUSPENDED",
                                "OPERATOR_DISMISSED",
                                "OPERATOR_APPOINTED"))
                .body("items[1].reason", equalTo("Sells watches."))
                .body("items[1].actorId", equalTo(operator.id().toString()))
                .body("items[1].spaceId", nullValue());
    }

    @Test
    void whatHappensToASpaceIsRecorded() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        ada.joins(space).then().statusCode(201);
        owner.puts(space, ada, Map.of("weight", "7")).then().statusCode(200);
        owner.puts(space, ada, Map.of("role", "ADMIN")).then().statusCode(200);
        operator.sends(Map.of("members", 3))
                .header("If-Match", "*")
                .put("/api/v1/operator/spaces/{id}/limits", space);
        operator.sends(Map.of("reason", "Sells watches."))
                .put("/api/v1/operator/spaces/{id}/closure", space);
        operator.asks().delete("/api/v1/operator/spaces/{id}/closure", space);

        log("spaceId=" + space)
                .then()
                .body(
                        "items.kind",
                        contains(
                                "SPACE_REOPENED", "SPACE_CLOSED", "LIMITS_CHANGED", "ROLE_CHANGED"))
                .body("items[2].details", equalTo(Map.of("members", "default -> 3")))
                .body("items[3].details", equalTo(Map.of("before", "MEMBER", "after", "ADMIN")))
                .body("items[3].actorId", equalTo(owner.id().toString()))
                .body("items[3].userId", equalTo(ada.id().toString()));
    }

    @Test
    void entriesAreFoundByPersonKindAndTime() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.puts(space, ada, Map.of("role", "AUTHOR")).then().statusCode(201);
        owner.puts(space, ada, Map.of("role", "MODERATOR")).then().statusCode(200);

        Response both = log("actorId=" + owner.id() + "&kind=ROLE_CHANGED");
        both.then().body("items.details.after", contains("MODERATOR", "AUTHOR"));
        String second = both.path("items[0].recordedAt");

        log("spaceId=" + space + "&until=" + second)
                .then()
                .body("items.details.after", contains("AUTHOR"));
        log("spaceId=" + space + "&from=" + second)
                .then()
                .body("items.details.after", contains("MODERATOR"));
        log("spaceId=" + space + "&kind=SPACE_CLOSED").then().body("items", hasSize(0));
        log("kind=ROLE_CHANGED&limit=1").then().body("items.spaceId", contains(space.toString()));
        log("limit=1").then().body("items.spaceId", contains(space.toString()));
        log("kind=LOST").then().statusCode(400).body("errors[0].field", equalTo("kind"));
        log("from=yesterday").then().statusCode(400).body("errors[0].field", equalTo("from"));
    }

    @Test
    void pagesFollowEachOther() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        Person ada = Person.create();
        for (String role : new String[] {"AUTHOR", "MODERATOR", "ADMIN"}) {
            owner.puts(space, ada, Map.of("role", role));
        }

        Response first = log("spaceId=" + space + "&limit=2");
        first.then().body("items.details.after", contains("ADMIN", "MODERATOR"));
        Response second = log("spaceId=" + space + "&limit=2&cursor=" + first.path("nextCursor"));

        second.then().body("items.details.after", contains("AUTHOR"));
        assertThat((Object) second.path("nextCursor")).isNull();
    }

    private Response log(String query) {
        return fresh(operator.asks()).get(LOG + "?" + query);
    }
}
