package com.rechain.dao.user.spaces.governance.settings;

import static com.rechain.dao.user.support.InternalApi.executionRequest;
import static com.rechain.dao.user.support.SpaceSettings.proposing;
import static com.rechain.dao.user.support.SpaceSettings.set;
import static com.rechain.dao.user.support.SpaceSettings.signedBy;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Settings are refused if no member could publish a proposal or get it signed. */
@QuarkusTest
class UsableSettingsIT {
    private final InternalApi internal = new InternalApi();

    @Test
    void aSpaceCannotLockItselfOut() {
        Person ada = Person.create();
        UUID space = ada.founds("PUBLIC");
        Person charles = Person.create();
        charles.joins(space);

        unusable(ada, space, proposing("MEMBER", "OWNER", "2"), "proposing");
        ada.puts(space, charles, Map.of("weight", "2")).then().statusCode(200);
        unusable(ada, space, proposing("AUTHOR", "OWNER", "2"), "proposing");
        set(ada, space, "\"0\"", signedBy(0, "MEMBER", proposing("MEMBER", "OWNER", "2")))
                .then()
                .statusCode(200);
        Map<String, Object> closed = signedBy(0, "MEMBER", proposing("MEMBER", "OWNER", "2"));
        closed.put("onlyByProposal", true);
        refused(set(ada, space, "\"1\"", closed), "proposing");
        Map<String, Object> closing = Map.of("onlyByProposal", true);
        internal.preview(space, closing)
                .then()
                .statusCode(409)
                .body("code", equalTo("settings-unusable"));
        internal.execute(
                        space,
                        Ids.next(),
                        executionRequest(
                                Ids.next(), Map.of("kind", "SETTINGS", "changes", closing)))
                .then()
                .statusCode(409)
                .body("code", equalTo("settings-unusable"));
        internal.settings(space).then().body("version", equalTo(1));
    }

    @Test
    void anAuthorDoesNotCountAsASigner() {
        Person ada = Person.create();
        UUID space = ada.founds("PUBLIC");
        Map<String, Object> all = proposing("MEMBER", "OWNER", "1");

        refused(set(ada, space, "\"0\"", signedBy(1, "MEMBER", all)), "signOffs");
        Person charles = Person.create();
        charles.joins(space);
        set(ada, space, "\"0\"", signedBy(1, "MEMBER", all)).then().statusCode(200);
        refused(set(ada, space, "\"1\"", signedBy(2, "MEMBER", all)), "signOffs");
        // Charles proposes, Ada signs.
        set(ada, space, "\"1\"", signedBy(1, "OWNER", all)).then().statusCode(200);
        ada.puts(space, charles, Map.of("weight", "0")).then().statusCode(200);
        refused(set(ada, space, "\"2\"", signedBy(1, "OWNER", all)), "signOffs");
    }

    private static void unusable(
            Person person, UUID space, Map<String, Object> proposing, String part) {
        refused(set(person, space, "\"0\"", signedBy(0, "MEMBER", proposing)), part);
    }

    private static void refused(Response response, String part) {
        response.then()
                .statusCode(409)
                .body("code", equalTo("settings-unusable"))
                .body("errors.field", equalTo(List.of("settings." + part)));
    }
}
