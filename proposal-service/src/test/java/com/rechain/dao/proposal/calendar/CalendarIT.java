package com.rechain.dao.proposal.calendar;

import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.TITLE;
import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.now;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Calendar apps read the votes of a space, and those of a private one at a secret address. */
@QuarkusTest
class CalendarIT {
    private static final String CALENDAR = PROPOSALS + "/calendar?spaceId={space}";
    private static final String ADDRESS = PROPOSALS + "/calendar/address?spaceId={space}";

    FakeUserService users;

    @Inject Clock clock;

    @Test
    void everyoneReadsTheVotesOfAPublicSpace() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID published = aPublished(space.id(), author);
        UUID draft = aDraft(space.id(), author);

        Response calendar = given().header("Freshness-Token", now()).get(CALENDAR, space.id());

        calendar.then().statusCode(200).header("Content-Type", startsWith("text/calendar"));
        assertThat(calendar.asString())
                .contains("UID:" + published, "SUMMARY:" + TITLE)
                .doesNotContain(draft.toString());
        given().header("Freshness-Token", now())
                .header("If-None-Match", calendar.header("ETag"))
                .get(CALENDAR, space.id())
                .then()
                .statusCode(304);
    }

    @Test
    void aPrivateCalendarHasASecretAddressForEachMember() {
        FakeSpace space = users.aSpace("PRIVATE");
        UUID member = space.aMember(5);
        UUID published = aPublished(space.id(), member);

        String address = renewed(member, space);

        given().get(CALENDAR, space.id()).then().statusCode(404);
        assertThat(given().header("Freshness-Token", now()).get(address).asString())
                .contains("UID:" + published);
        as(UUID.randomUUID()).post(ADDRESS, space.id()).then().statusCode(404);
        given().post(ADDRESS, space.id()).then().statusCode(401);
    }

    @Test
    void anAddressEndsWhenItIsRenewedOrItsMemberLeaves() {
        FakeSpace space = users.aSpace("PRIVATE");
        UUID member = space.aMember(5);
        String old = renewed(member, space);

        String renewed = renewed(member, space);

        given().get(old).then().statusCode(404);
        given().get(renewed).then().statusCode(200);
        space.remove(member);
        given().get(renewed).then().statusCode(404);
    }

    @Test
    void anAddressDoesNotComeBackWithItsMember() {
        FakeSpace space = users.aSpace("PRIVATE");
        UUID member = space.aMember(5);
        String old = renewed(member, space);
        space.remove(member);

        space.joinsAgain(member, clock.instant());

        given().get(old).then().statusCode(404);
        given().get(renewed(member, space)).then().statusCode(200);
    }

    private static String renewed(UUID member, FakeSpace space) {
        return as(member).post(ADDRESS, space.id()).then().statusCode(200).extract().path("path");
    }
}
