package com.rechain.dao.user.support;

import static io.restassured.RestAssured.given;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Opens the links in mails to people, as notification-service would send them. */
@Singleton
public class Mailbox {
    @Inject Primary primary;

    private final InternalApi api = new InternalApi();

    public InternalApi api() {
        return api;
    }

    /** The ids of all links of this kind to {@code address}, the newest first. */
    public List<UUID> links(String address, LinkKind kind) {
        return Sql.of("SELECT id FROM mail_link WHERE address = ? AND kind = ? ORDER BY id DESC")
                .with(address, kind)
                .list(primary, row -> Columns.id(row, "id"));
    }

    /** The path of the newest link of this kind to {@code address}, which must be open. */
    public String path(String address, LinkKind kind) {
        Response link = api.link(links(address, kind).getFirst());
        link.then().statusCode(200);
        if (!link.path("state").equals("OPEN")) {
            throw new AssertionError("The newest link is " + link.path("state"));
        }
        return link.path("path");
    }

    /** Whether {@code address} has an open link of this kind. */
    public boolean hasOpenLink(String address, LinkKind kind) {
        return links(address, kind).stream()
                .anyMatch(id -> api.link(id).path("state").equals("OPEN"));
    }

    /** Presses the button on the page of a link that asks for nothing. */
    public static Response press(String path) {
        return given().contentType(ContentType.URLENC).formParam("confirm", "yes").post(path);
    }

    /** Confirms the address of {@code person} by the link that was mailed there. */
    public void confirms(Person person) {
        press(path(person.email(), LinkKind.CONFIRM_ADDRESS)).then().statusCode(200);
    }

    /** A new person whose address is confirmed. */
    public Person aConfirmedPerson() {
        Person person = Person.create();
        confirms(person);
        return person;
    }

    /** Marks the address of an account as confirmed, without a mail. */
    public static void markConfirmed(Primary primary, String handle) {
        Sql.of("UPDATE account SET email_verified_at = ? WHERE handle = ?", Instant.EPOCH, handle)
                .update(primary);
    }
}
