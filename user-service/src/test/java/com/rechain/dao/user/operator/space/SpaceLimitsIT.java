package com.rechain.dao.user.operator.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Parallel;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators limit what a space can have, and each refusal names the limit. */
@QuarkusTest
class SpaceLimitsIT {
    private static final String LIMITS = "/api/v1/operator/spaces/{id}/limits";
    private static final String INVITATIONS = "/api/v1/spaces/{id}/invitations";

    private final InternalApi internal = new InternalApi();
    private Person operator;
    private Person owner;
    private UUID space;

    @BeforeEach
    void foundSpace() {
        operator = PlatformOperator.signedIn();
        owner = Person.create();
        space = owner.founds("PUBLIC");
    }

    @Test
    void aFullSpaceGetsNoMoreMembers() throws Exception {
        sets(Map.of("members", 3)).then().statusCode(200);
        List<Person> people = List.of(Person.create(), Person.create(), Person.create());

        List<Integer> statuses =
                Parallel.inParallel(
                        people.stream()
                                .<Callable<Integer>>map(
                                        person -> () -> person.joins(space).statusCode())
                                .toList());

        assertThat(statuses).containsExactlyInAnyOrder(201, 201, 409);
        reached(Person.create().joins(space), "members", 3);
        reached(owner.puts(space, Person.create(), Map.of("weight", "1")), "members", 3);

        sets(Map.of()).then().statusCode(200);
        Person.create().joins(space).then().statusCode(201);
    }

    @Test
    void invitationsOfADayAreCounted() {
        sets(Map.of("invitationsPerDay", 2)).then().statusCode(200);
        Person first = Person.create();
        invites(first).then().statusCode(201);
        owner.sends(Map.of("email", Person.newHandle() + "@example.org"))
                .post(INVITATIONS, space)
                .then()
                .statusCode(201);

        reached(invites(Person.create()), "invitationsPerDay", 2);
        reached(
                owner.asks()
                        .contentType("text/csv")
                        .body("handle\n" + Person.create().handle() + "\n")
                        .post("/api/v1/spaces/{id}/invitation-lists", space),
                "invitationsPerDay",
                2);
        // Nothing new is sent.
        invites(first).then().statusCode(200);
        owner.sends(Map.of("openLink", true)).post(INVITATIONS, space).then().statusCode(201);
    }

    @Test
    void proposalServiceLearnsItsLimit() {
        sets(Map.of("openProposals", 5)).then().statusCode(200);

        internal.publishing(space, owner.id(), Instant.now(), List.of())
                .then()
                .body("mostOpenProposals", equalTo(5));
    }

    @Test
    void forASecretVoteItLearnsWhatTheMembersWeigh() {
        Person ada = Person.create();
        owner.puts(space, ada, Map.of("weight", "41")).then().statusCode(201);

        internal.publishingInSecret(space, owner.id())
                .then()
                .body("leastTotalWeight", equalTo("42"));
    }

    @Test
    void twoOperatorsDoNotOverwriteEachOther() {
        Response before = operator.asks().get(LIMITS, space);
        before.then()
                .statusCode(200)
                .header("ETag", equalTo("\"0\""))
                .body("members", nullValue())
                .body("defaults.members", equalTo(10_000_000));

        sets(Map.of("members", 3), "\"0\"").then().header("ETag", equalTo("\"1\""));

        sets(Map.of("members", 4), "\"0\"").then().statusCode(412);
        operator.sends(Map.of("members", 4)).put(LIMITS, space).then().statusCode(428);
        sets(Map.of("members", -1)).then().statusCode(400);
        operator.asks().get(LIMITS, space).then().body("members", equalTo(3));
        operator.asks().get(LIMITS, Ids.next()).then().statusCode(404);
    }

    private Response sets(Map<String, Integer> limits) {
        return sets(limits, "*");
    }

    private Response sets(Map<String, Integer> limits, String ifMatch) {
        return operator.sends(limits).header("If-Match", ifMatch).put(LIMITS, space);
    }

    private Response invites(Person person) {
        return owner.sends(Map.of("handle", person.handle())).post(INVITATIONS, space);
    }

    private static void reached(Response response, String limit, int most) {
        response.then()
                .statusCode(409)
                .body("code", equalTo("space-limit-reached"))
                .body("limit", equalTo(limit))
                .body("most", equalTo(most));
    }
}
