package com.rechain.dao.user.spaces.imports.weightimport;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class WeightImportIT {
    BackingServices backing;

    @Inject Primary primary;

    @Test
    void manyWeightsAreSetAtOnceFromCsv() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        ada.joins(space);

        imports(owner, space, "handle,weight\n" + owner.handle() + ",5\n" + ada.handle() + ",1\n")
                .then()
                .statusCode(200)
                .body("changed", equalTo(1))
                .body("unchanged", equalTo(1));

        assertThat(weight(space, owner)).isEqualTo("5");
        Mailbox.markConfirmed(primary, ada.handle());
        imports(owner, space, "email,weight\n" + ada.email() + ",7\n").then().statusCode(200);
        assertThat(weight(space, ada)).isEqualTo("7");
        imports(owner, space, "userId,weight\n" + ada.id() + ",0\n").then().statusCode(200);
        assertThat(weight(space, ada)).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text/csv",
                "text/csv; charset=windows-1252",
                "text/plain; charset=utf-8",
                "text/tab-separated-values",
                "application/vnd.ms-excel"
            })
    void csvIsAcceptedUnderAllMediaTypesThatClientsSend(String type) {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");

        owner.asks()
                .contentType(type)
                .body(
                        ("\uFEFFhandle;weight;\r\n" + owner.handle() + ";250;\r\n;;\r\n")
                                .getBytes(UTF_8))
                .post("/api/v1/spaces/{id}/weights", space)
                .then()
                .statusCode(200)
                .body("changed", equalTo(1));
    }

    @Test
    void manyWeightsAreSetAtOnceFromJson() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");

        owner.sends(List.of(Map.of("handle", owner.handle(), "weight", "12")))
                .post("/api/v1/spaces/{id}/weights", space)
                .then()
                .statusCode(200)
                .body("changed", equalTo(1));

        assertThat(weight(space, owner)).isEqualTo("12");
    }

    @Test
    void oneBadLineStopsTheWholeImport() {
        Person owner = Person.create();
        Person stranger = Person.create();
        UUID space = owner.founds("PUBLIC");

        imports(
                        owner,
                        space,
                        "handle,weight\n%s,50\n%s,1\n%s,2\n"
                                .formatted(owner.handle(), stranger.handle(), owner.handle()))
                .then()
                .statusCode(400)
                .body("code", equalTo("malformed-request"))
                .body("errors", hasSize(2))
                .body("errors[0].field", equalTo("line 3"))
                .body("errors[0].rule", equalTo("member"))
                .body("errors[1].field", equalTo("line 4"))
                .body("errors[1].rule", equalTo("unique"));

        assertThat(weight(space, owner)).isEqualTo("1");
    }

    @Test
    void aStrangerWithTheAddressOfTheChairGetsNoWeight() {
        Person owner = Person.create();
        Person stranger = Person.create();
        UUID space = owner.founds("PUBLIC");
        stranger.joins(space);
        String csv = "email,weight\n" + stranger.email() + ",250\n";

        imports(owner, space, csv)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("line 2"))
                .body("errors[0].rule", equalTo("confirmed"))
                .body("errors[0].message", containsString("Ask this person to confirm it"));

        assertThat(weight(space, stranger)).isEqualTo("1");
        // A list that changes nothing is no claim: members keep the weights they have.
        imports(owner, space, csv.replace("250", "1"))
                .then()
                .statusCode(200)
                .body("unchanged", equalTo(1));
    }

    @Test
    void anImportIsRefusedIfTheCallerMayNotSetEveryWeight() {
        Person owner = Person.create();
        Person admin = Person.create();
        Person member = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.puts(space, admin, Map.of("role", "ADMIN"));
        member.joins(space);

        imports(admin, space, "handle,weight\n" + member.handle() + ",9\n").then().statusCode(200);
        imports(admin, space, "handle,weight\n" + admin.handle() + ",9\n")
                .then()
                .statusCode(400)
                .body("errors[0].rule", equalTo("role"));
        imports(admin, space, "handle,weight\n" + owner.handle() + ",9\n").then().statusCode(400);
        imports(member, space, "handle,weight\n" + member.handle() + ",9\n").then().statusCode(403);
    }

    @Test
    void aPreviewOffersTheDecimalsThatAListNeeds() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        ada.joins(space);
        String csv =
                "Handle;Anteile\n%s;12,25\n%s;1\nno-member;3\n"
                        .formatted(ada.handle(), owner.handle());

        owner.asks()
                .contentType("text/csv")
                .body(csv)
                .post("/api/v1/spaces/{id}/weights/preview", space)
                .then()
                .statusCode(200)
                .body("questions.answers.value.flatten()", contains("2"))
                .body("weightDecimals", equalTo(2))
                .body("rows.userId", contains(ada.id().toString()))
                .body("rows[0].weightBefore", equalTo("100"))
                .body("weightSum", equalTo("1325"))
                .body("change.unchanged", equalTo(1))
                .body("change.totalBefore", equalTo("200"))
                .body("change.totalAfter", equalTo("1325"))
                .body("change.peopleAfter", equalTo(2))
                .body("leftOut.rule", contains("member"));
        imports(owner, space, csv)
                .then()
                .statusCode(400)
                .body("errors.field", contains("weightDecimals"));
    }

    @Test
    void aPreviewTakesCorrections() {
        Person owner = Person.create();
        String file =
                Base64.getEncoder()
                        .encodeToString(
                                "handle,weight\n%s,x".formatted(owner.handle()).getBytes(UTF_8));

        owner.sends(
                        Map.of(
                                "file",
                                file,
                                "corrections",
                                List.of(Map.of("row", 1, "column", 2, "text", "7"))))
                .post("/api/v1/spaces/{id}/weights/preview", owner.founds("PUBLIC"))
                .then()
                .statusCode(200)
                .body("rows.weight", contains("7"));
    }

    @Test
    void aListHasAmountsAndCanBeSentWithoutItsMistakes() {
        Person owner = Person.create();
        Person ada = Person.create();
        Map<String, Object> founding =
                Map.of(
                        "slug",
                        Person.newHandle(),
                        "name",
                        "Flats",
                        "visibility",
                        "PUBLIC",
                        "weightDecimals",
                        2);
        UUID space = UUID.fromString(owner.sends(founding).post("/api/v1/spaces").path("id"));
        ada.joins(space);
        String csv =
                "Handle;Anteile\n%s;12,25\n%s;1\nno-member;3\n"
                        .formatted(ada.handle(), owner.handle());

        imports(owner, space, csv).then().statusCode(400).body("errors.field", contains("line 4"));
        assertThat(weight(space, ada)).isEqualTo("100");

        owner.asks()
                .contentType("text/csv")
                .body(csv)
                .post("/api/v1/spaces/{id}/weights?skipInvalid=true", space)
                .then()
                .statusCode(200)
                .body("changed", equalTo(1))
                .body("leftOut.number", contains(4));
        assertThat(weight(space, ada)).isEqualTo("1225");
    }

    @Test
    void anImportIsSafeToRepeatUnderOneKey() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        String key = UUID.randomUUID().toString();
        String csv = "handle,weight\n" + owner.handle() + ",3\n";

        Response first = imports(owner, space, csv, key);
        Response again = imports(owner, space, csv, key);

        first.then().statusCode(200).body("changed", equalTo(1));
        again.then().statusCode(200).header("Idempotency-Replayed", equalTo("true"));
        assertThat(again.asString()).isEqualTo(first.asString());
        imports(owner, space, csv.replace(",3", ",4"), key).then().statusCode(422);
    }

    private static Response imports(Person editor, UUID space, String csv) {
        return imports(editor, space, csv, UUID.randomUUID().toString());
    }

    private static Response imports(Person editor, UUID space, String csv, String key) {
        return editor.asks()
                .header("Idempotency-Key", key)
                .contentType("text/csv; charset=utf-8")
                .body(csv)
                .post("/api/v1/spaces/{id}/weights", space);
    }

    private String weight(UUID space, Person member) {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/spaces/{space}/members/{user}", space, member.id())
                .path("weight");
    }
}
