package com.rechain.dao.user.spaces.governance.settings;

import static com.rechain.dao.user.support.SpaceSettings.aUsableSpace;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.user.support.OpenApiDocument;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.SpaceSettings;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The OpenAPI document says which settings can be left out. */
@QuarkusTest
class RequiredSettingsIT {
    private static final String SETTINGS = "/api/v1/spaces/{id}/settings";

    @TestHTTPResource(value = "/openapi", management = true)
    URI openApi;

    @ParameterizedTest
    @CsvSource({
        "SpaceSettings, ''",
        "ProposingSettings, /proposing",
        "SignOffSettings, /signOffs",
        "TimelockSettings, /timelock"
    })
    void onlyRequiredFieldsMustBeThere(String schema, String place) throws JsonProcessingException {
        JsonNode described =
                OpenApiDocument.read(openApi).path("components").path("schemas").path(schema);
        List<String> required = new ArrayList<>();
        described.path("required").forEach(name -> required.add(name.asText()));
        Person ada = Person.create();
        UUID space = aUsableSpace(ada);

        List<String> refused = new ArrayList<>();
        described
                .path("properties")
                .fieldNames()
                .forEachRemaining(name -> {
                    int status = setWithout(place, name, ada, space);
                    assertThat(status).as(name).isIn(200, 400);
                    if (status == 400) {
                        refused.add(name);
                    }
                });

        assertThat(refused).containsExactlyInAnyOrderElementsOf(required).isNotEmpty();
    }

    private static int setWithout(String place, String name, Person editor, UUID space) {
        ObjectNode settings = new ObjectMapper().valueToTree(SpaceSettings.settings());
        ((ObjectNode) settings.at(place)).remove(name);
        return editor.sends(settings.toString())
                .header("If-Match", "*")
                .put(SETTINGS, space)
                .statusCode();
    }
}
