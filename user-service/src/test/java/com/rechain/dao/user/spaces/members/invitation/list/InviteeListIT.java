package com.rechain.dao.user.spaces.members.invitation.list;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.user.spaces.imports.list.Books;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A list of people is invited as a whole, and a list that is sent again invites only new ones. */
@QuarkusTest
class InviteeListIT {
    private static final String LISTS = "/api/v1/spaces/{id}/invitation-lists";

    @Test
    void aMistakeStopsTheWholeListAndACorrectedListInvitesEveryone() {
        Person owner = Person.create();
        Person banned = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.sends(Map.of("userId", banned.id(), "reason", "Spam."))
                .post("/api/v1/spaces/{id}/bans", space)
                .then()
                .statusCode(201);
        String ada = Person.create().handle();
        String unknown = Person.newHandle();

        invites(
                        owner,
                        space,
                        "handle\n%s\n%s\n%s\n%s\n".formatted(ada, unknown, ada, banned.handle()))
                .then()
                .statusCode(400)
                .body("errors", hasSize(3))
                .body("errors[0].field", equalTo("line 3"))
                .body("errors[0].rule", equalTo("user"))
                .body("errors[1].rule", equalTo("unique"))
                .body("errors[1].message", endsWith(" as line 2"))
                .body("errors[2].rule", equalTo("banned"));
        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/invitations", space)
                .then()
                .body("items", hasSize(0));

        invites(owner, space, "handle\n%s\n%s\n".formatted(ada, owner.handle()))
                .then()
                .statusCode(200)
                .body("invited", equalTo(1))
                .body("alreadyMembers", equalTo(1))
                .body("ignoredColumns", hasSize(0));
    }

    @Test
    void aListOfAThousandAddressesCanBeSentAgain() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        String prefix = Person.newHandle();
        StringBuilder list = new StringBuilder("email;weight\n");
        for (int i = 0; i < 1_000; i++) {
            list.append(prefix).append('-').append(i).append("@example.org;2\n");
        }

        invites(owner, space, list.toString())
                .then()
                .statusCode(200)
                .body("invited", equalTo(1_000));
        list.append(prefix).append("@example.org;2\n");

        invites(owner, space, list.toString())
                .then()
                .statusCode(200)
                .body("invited", equalTo(1))
                .body("alreadyInvited", equalTo(1_000));
    }

    @Test
    void onlyOwnersAndAdminsInvite() {
        Person owner = Person.create();
        Person admin = Person.create();
        Person member = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.puts(space, admin, Map.of("role", "ADMIN"));
        member.joins(space);
        String ada = Person.create().handle();

        invites(member, space, "handle\n" + ada + "\n").then().statusCode(403);
        invites(admin, space, "handle,role\n" + ada + ",OWNER\n")
                .then()
                .statusCode(400)
                .body("errors[0].rule", equalTo("role"));
    }

    @Test
    void aPreviewShowsWhatSendingDoesAndSendsNothing() {
        Person owner = Person.create();
        Person former = Person.create();
        UUID space = owner.founds("PUBLIC");
        former.joins(space);
        former.sends(Map.of()).post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        String address = Person.newHandle() + "@example.org";
        String rows =
                Books.row("Our club")
                        + Books.row("No.", "First name", "Last name", "Email", "Role", "Shares")
                        + Books.row("1", "Ida", "Berg", address, "Admin", "")
                        + Books.row("2", "Tom", "Vos", "tom(at)example.org", "", "3")
                        + Books.row("3", "", "", "@" + former.handle(), "", "4");
        Map<String, String> body =
                Map.of(
                        "file",
                        Base64.getEncoder().encodeToString(Books.xlsx("Members", rows)),
                        "weight",
                        "5",
                        "locale",
                        "fr");

        owner.sends(body)
                .post(LISTS + "/preview", space)
                .then()
                .statusCode(200)
                .body("sheet", equalTo("Members"))
                .body(
                        "columns.meaning",
                        contains("IGNORED", "FIRST_NAME", "LAST_NAME", "EMAIL", "ROLE", "WEIGHT"))
                .body("questions.parameter", contains("group", "confirmRoles"))
                .body("rows.name", contains("Ida Berg"))
                .body("roles.ADMIN", equalTo(1))
                .body("weightSum", equalTo("5"))
                .body("leftOut.rule", contains("title", "email", "left"))
                .body("leftOut[2].row.name", notNullValue())
                .body("leftOut[2].row.weight", equalTo("4"));
        owner.sends(body)
                .post(LISTS, space)
                .then()
                .statusCode(400)
                .body("errors.field", contains("confirmRoles"));
        owner.sends(body)
                .post(LISTS + "?confirmRoles=true", space)
                .then()
                .statusCode(400)
                .body("errors.field", contains("row 4"));
        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/invitations", space)
                .then()
                .body("items", hasSize(0));

        owner.sends(body)
                .post(LISTS + "?confirmRoles=true&skipInvalid=true", space)
                .then()
                .statusCode(200)
                .body("invited", equalTo(1))
                .body("ignoredColumns", contains("No."))
                .body("leftOut.number", contains(1, 4, 5));
        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/invitations", space)
                .then()
                .body("items.email", contains(address))
                .body("items[0].name", equalTo("Ida Berg"))
                .body("items[0].locale", equalTo("fr"))
                .body("items[0].role", equalTo("ADMIN"))
                .body("items[0].weight", equalTo("5"));
    }

    @Test
    void aListWithADoubtIsSentAndTheAnswerNamesIt() {
        Person owner = Person.create();

        invites(
                        owner,
                        owner.founds("PUBLIC"),
                        "E-Mail;Stimmanteil\n%s@example.org;125".formatted(Person.newHandle()))
                .then()
                .statusCode(200)
                .body("invited", equalTo(1))
                .body(
                        "doubts",
                        contains(
                                Map.of(
                                        "parameter",
                                        "column",
                                        "chosen",
                                        "0:WEIGHT",
                                        "suggested",
                                        "2:WEIGHT")));
    }

    @Test
    void aListIsSentWithItsBestGuessesAndCorrections() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        String ida = Person.newHandle() + "@example.org";
        String csv =
                "E-Mail;Stimmanteil;Status\n%1$s;100/1000;aktiv\nida;25/1000;aktiv\nx%1$s;875/1000;ausgetreten"
                        .formatted(ida);
        String file = Base64.getEncoder().encodeToString(csv.getBytes(StandardCharsets.UTF_8));
        owner.sends(Map.of("file", file))
                .post(LISTS + "/preview?guess=true", space)
                .then()
                .body("leftOut[0].cell", equalTo(Map.of("row", 2, "column", 1, "text", "ida")));

        owner.sends(
                        Map.of(
                                "file",
                                file,
                                "corrections",
                                List.of(Map.of("row", 2, "column", 1, "text", ida))))
                .post(LISTS + "?guess=true", space)
                .then()
                .statusCode(200)
                .body("leftOut.rule", contains("added", "status"));

        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/invitations", space)
                .then()
                .body("items.weight", contains("125"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text/vcard",
                "application/octet-stream",
                "application/vnd.oasis.opendocument.spreadsheet",
                "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
            })
    void theContentTellsTheFormat(String type) {
        Person owner = Person.create();

        owner.asks()
                .contentType(type)
                .body(Books.xlsx("A", Books.row("ida@example.org")))
                .post(LISTS + "/preview?column=1:EMAIL&rows=0", owner.founds("PUBLIC"))
                .then()
                .statusCode(200)
                .body("people", equalTo(1))
                .body("rows", hasSize(0));
    }

    private static Response invites(Person editor, UUID space, String csv) {
        return editor.asks()
                .contentType("text/csv; charset=utf-8")
                .body(csv)
                .post("/api/v1/spaces/{id}/invitation-lists", space);
    }
}
