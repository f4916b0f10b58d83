package com.rechain.dao.user.spaces.voting.publishing;

import static com.rechain.dao.user.support.SpaceSettings.aUsableSpace;
import static com.rechain.dao.user.support.SpaceSettings.proposing;
import static com.rechain.dao.user.support.SpaceSettings.set;
import static com.rechain.dao.user.support.SpaceSettings.with;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What proposal-service learns before it publishes a proposal. */
@QuarkusTest
class PublishingIT {
    private final InternalApi internal = new InternalApi();

    @Test
    void theResponseHasRoleWeightAndSettings() {
        Person ada = Person.create();
        UUID space = aUsableSpace(ada);
        set(ada, space, "\"0\"", with("proposing", proposing("MEMBER", "OWNER", "1")))
                .then()
                .statusCode(200);

        internal.publishing(space, ada.id(), Instant.now(), List.of())
                .then()
                .statusCode(200)
                .body("role", equalTo("OWNER"))
                .body("weight", equalTo("10"))
                .body("settings.version", equalTo(1))
                .body("settings.settings.proposing.threshold", equalTo("1"))
                .body("refusedChanges", empty());
    }

    @Test
    void aStrangerHasNoRole() {
        Person ada = Person.create();
        UUID space = aUsableSpace(ada);

        internal.publishing(space, Ids.next(), Instant.now(), List.of())
                .then()
                .statusCode(200)
                .body("role", nullValue())
                .body("weight", nullValue());
        internal.publishing(Ids.next(), ada.id(), Instant.now(), List.of()).then().statusCode(404);
    }

    @Test
    void invalidChangesOfSettingsAreNamed() {
        Person ada = Person.create();
        UUID space = aUsableSpace(ada);
        Map<String, Object> valid = Map.of("onlyByProposal", true);
        Map<String, Object> invalid = Map.of("signOffs", Map.of("count", -1));

        internal.publishing(space, ada.id(), Instant.now(), List.of(valid, invalid))
                .then()
                .statusCode(200)
                .body("refusedChanges.index", contains(1));
        internal.publishing(space, ada.id(), Instant.now(), List.of(List.of()))
                .then()
                .statusCode(400);
    }
}
