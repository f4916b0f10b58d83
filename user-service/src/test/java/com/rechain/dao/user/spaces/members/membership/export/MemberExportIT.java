package com.rechain.dao.user.spaces.members.membership.export;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.support.BulkMembers;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** Members are exported completely and safely, with addresses only for those who run the space. */
@QuarkusTest
class MemberExportIT {
    private static final String EXPORT = "/api/v1/spaces/{id}/members/export";

    @Inject Primary primary;
    @Inject BulkMembers bulk;

    @Test
    void ownersGetConfirmedAddressesAndMembersGetNone() {
        Person owner = Person.create();
        Person ada = Person.create();
        Person ben = Person.create();
        UUID space = owner.founds("PUBLIC");
        ada.joins(space).then().statusCode(201);
        ben.joins(space).then().statusCode(201);
        Mailbox.markConfirmed(primary, ada.handle());

        String table =
                fresh(owner.asks())
                        .get(EXPORT, space)
                        .then()
                        .statusCode(200)
                        .header("Content-Type", startsWith("text/csv"))
                        .header("Cache-Control", equalTo("private, no-store"))
                        .extract()
                        .asString();

        assertThat(table)
                .startsWith(
                        "\uFEFFuserId,weight,role,displayName,memberHandle,joinedAt,confirmedEmail\r\n")
                .contains(
                        "\r\n%s,1,MEMBER,Person %s,%s,"
                                .formatted(ada.id(), ada.handle(), ada.handle()),
                        "," + ada.email() + "\r\n")
                .doesNotContain(ben.email());
        assertThat(fresh(ben.asks()).get(EXPORT, space).asString())
                .contains(ada.id().toString(), ben.id().toString())
                .doesNotContain("confirmedEmail", "@example.org");
        assertThat(fresh().get(EXPORT, space).asString())
                .contains(ada.id().toString())
                .doesNotContain("@example.org");
    }

    @Test
    void anEditedTableCanBeImportedAgain() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        ada.joins(space).then().statusCode(201);
        ada.sends(Map.of("displayName", "=HYPERLINK(\"a;b\")"))
                .header("If-Match", "*")
                .patch("/api/v1/users/me")
                .then()
                .statusCode(200);

        String table = fresh(owner.asks()).get(EXPORT, space).asString();
        String edited = table.replace(ada.id() + ",1,", ada.id() + ",250,");

        assertThat(table).contains("\"'=HYPERLINK(\"\"a;b\"\")\"");
        imports(owner, space, table).then().statusCode(200).body("changed", equalTo(0));
        imports(owner, space, edited)
                .then()
                .statusCode(200)
                .body("changed", equalTo(1))
                .body("unchanged", equalTo(1));
        assertThat(fresh(owner.asks()).get(EXPORT, space).asString()).contains(ada.id() + ",250,");
    }

    @Test
    void moreMembersThanAPageAreAllThere() throws IOException {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        bulk.joins(space, Person.newHandle(), 4_500);

        assertThat(fresh(owner.asks()).get(EXPORT, space).asString().lines()).hasSize(4_502);
        byte[] file = fresh(owner.asks()).get(EXPORT + "?format=xlsx", space).asByteArray();

        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            assertThat(zip.getNextEntry().getName()).isEqualTo("xl/worksheets/sheet1.xml");
            assertThat(new String(zip.readAllBytes(), StandardCharsets.UTF_8).split("<row>", -1))
                    .hasSize(4_503);
        }
    }

    @Test
    void theChecksumIsThatOfTheFile() throws GeneralSecurityException {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        byte[] file = fresh(owner.asks()).get(EXPORT, space).asByteArray();
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(file);

        String checksum = fresh(owner.asks()).get(EXPORT + "/checksum", space).asString();

        assertThat(checksum)
                .startsWith("SHA256 (members-")
                .endsWith(".csv) = " + HexFormat.of().formatHex(digest) + "\n");
    }

    @Test
    void otherFormatsAreRefusedAndPrivateSpacesHidden() {
        Person owner = Person.create();
        UUID space = owner.founds("PRIVATE");

        fresh(owner.asks())
                .get(EXPORT + "?format=pdf", space)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("format"));
        fresh(Person.create().asks()).get(EXPORT, space).then().statusCode(404);
        fresh().get(EXPORT + "/checksum", space).then().statusCode(404);
    }

    private static Response imports(Person editor, UUID space, String table) {
        return editor.asks()
                .contentType("text/csv; charset=utf-8")
                .body(table.getBytes(StandardCharsets.UTF_8))
                .post("/api/v1/spaces/{id}/weights", space);
    }
}
