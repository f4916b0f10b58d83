package com.rechain.dao.proposal.meeting;

import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Meetings and tokens exclude each other. */
@QuarkusTest
class TokenMeetingIT {
    FakeUserService users;

    @Test
    void aTokenSpaceHasNoMeetings() {
        Club club = new Club(users.aSpace());
        users.aToken(club.space);

        club.create().statusCode(409).body("code", equalTo("token-space"));
    }

    @Test
    void anItemCannotNameAToken() {
        Map<String, ?> rules = JsonPath.from(users.aToken(users.aSpace()).rules()).getMap("");

        new Club(users.aSpace())
                .with("items", List.of(Map.of("title", "The fee", "rules", rules)))
                .create()
                .statusCode(400)
                .body("errors.field", equalTo(List.of("items[0].rules.token")));
    }
}
