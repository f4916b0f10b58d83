package com.rechain.dao.user.spaces.core.roster.export;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** notification-service learns who runs a space and who has left it. */
@QuarkusTest
class RosterExportIT {
    @Test
    void thoseWithARoleAndFormerMembersAreToldPageByPage() {
        Person owner = Person.create();
        Person author = Person.create();
        Person gone = Person.create();
        Person plain = Person.create();
        UUID space = owner.founds("PUBLIC");
        List.of(author, gone, plain).forEach(person -> person.joins(space));
        owner.puts(space, author, Map.of("role", "AUTHOR"));
        gone.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        InternalApi internal = new InternalApi();

        List<String> lines = new ArrayList<>();
        String after = null;
        do {
            Response page = internal.roster(space, after, 1);
            page.then().statusCode(200);
            page.<List<Map<String, Object>>>path("members").stream()
                    .map(member ->
                            "%s %s %s"
                                    .formatted(
                                            member.get("userId"),
                                            member.get("role"),
                                            member.get("active")))
                    .forEach(lines::add);
            after = page.path("next");
        } while (after != null);

        assertThat(lines)
                .containsExactlyInAnyOrder(
                        owner.id() + " OWNER true",
                        author.id() + " AUTHOR true",
                        gone.id() + " MEMBER false");
    }

    @Test
    void onlyServicesMayAsk() {
        given().get("/internal/v1/spaces/{id}/roster", UUID.randomUUID()).then().statusCode(404);
    }
}
