package com.rechain.dao.platform.domain.personaldata;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.trial.Notes;
import com.rechain.dao.platform.trial.TrialPersonalData;
import com.rechain.dao.test.event.KafkaProbe;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A service hands out what it stores about a person, and removes it when the account is closed. */
@QuarkusTest
class PersonalDataIT {
    private static final String DATA = "/internal/v1/people/{id}/data";
    private static final Duration LIMIT = Duration.ofSeconds(40);

    BackingServices backing;
    @Inject Notes notes;
    @Inject TrialPersonalData data;

    @TestHTTPResource("/")
    URI address;

    private final UUID person = Ids.next();

    @Test
    void aDocumentHasAllPagesAndTheirLists() {
        for (int i = 0; i < 5; i++) {
            notes.add(Ids.next(), person + "-" + i);
        }

        JsonPath document = service().get(DATA, person).then().statusCode(200).extract().jsonPath();

        assertThat(document.getString("person")).isEqualTo(person.toString());
        assertThat(document.getList("notes.title"))
                .containsExactly(
                        person + "-0", person + "-1", person + "-2", person + "-3", person + "-4");
        assertThat(document.getString("notes[4].text")).isEqualTo(TrialPersonalData.LONG_TEXT);
        assertThat(document.getString("notes[4].itself[0].title")).isEqualTo(person + "-4");
    }

    @Test
    void aDocumentThatCannotBeCompletedBreaksOff() {
        notes.add(Ids.next(), person + "-0");
        notes.add(Ids.next(), person + "-1-fails");
        HttpRequest request =
                HttpRequest.newBuilder(address.resolve("/internal/v1/people/" + person + "/data"))
                        .header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                        .build();

        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThatThrownBy(() -> client.send(request, BodyHandlers.ofString()))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void onlyOtherServicesGetIt() {
        given().get(DATA, person).then().statusCode(404).body("code", equalTo("not-found"));
        given().head(DATA, person).then().statusCode(404);
        service().head(DATA, person).then().statusCode(200);
    }

    @Test
    void dataIsRemovedWhenAnAccountIsClosedButNotWhenItsNameChanges() {
        UUID suspended = Ids.next();
        UUID renamed = Ids.next();
        send("user.updated.v1", renamed, "\"handle\":\"ada\"");
        send("user.suspended.v1", suspended, "\"reason\":\"spam\"");
        send("user.updated.v1", person, "\"handle\":\"deleted-0123456789ab\"");

        await().atMost(LIMIT).until(() -> data.events().contains("removed " + person));
        await().atMost(LIMIT).until(() -> data.events().contains("ended " + suspended));
        assertThat(data.events()).noneMatch(event -> event.endsWith(renamed.toString()));
    }

    private RequestSpecification service() {
        return given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"));
    }

    /** All events have one key, so that they are applied in this order. */
    private void send(String type, UUID user, String field) {
        new KafkaProbe(backing)
                .send(
                        "other-events",
                        Ids.next(),
                        type,
                        new UUID(0, 7),
                        "{\"userId\":\"%s\",%s}".formatted(user, field));
    }
}
