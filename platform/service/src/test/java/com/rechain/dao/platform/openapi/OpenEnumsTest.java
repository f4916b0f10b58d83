package com.rechain.dao.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OpenEnumsTest {
    private static final List<Object> VALUES = List.of("A", "B");

    private final OpenAPI api = OASFactory.createOpenAPI();
    private final Operation operation = OASFactory.createOperation();

    @BeforeEach
    void aRouteAnswersWithAThing() {
        var response = OASFactory.createAPIResponse().content(body("Thing"));
        operation.setResponses(OASFactory.createAPIResponses().addAPIResponse("200", response));
        var path = OASFactory.createPathItem().PUT(operation);
        api.setPaths(OASFactory.createPaths().addPathItem("/things", path));
        Schema thing =
                OASFactory.createSchema()
                        .addProperty("kind", reference("Kind"))
                        .addProperty("role", reference("Role"))
                        .addProperty("state", OASFactory.createSchema().addAnyOf(closedEnum()));
        api.setComponents(
                OASFactory.createComponents()
                        .addSchema("Thing", thing)
                        .addSchema("Kind", closedEnum())
                        .addSchema("Role", closedEnum()));
    }

    @Test
    void enumsOfResponsesAreOpenUnlessListedAsClosed() {
        OpenEnums.declareIn(api);

        assertOpen(schema("Kind"));
        assertOpen(schema("Thing").getProperties().get("state").getAnyOf().getFirst());
        assertThat(schema("Role")).isEqualTo(closedEnum());
    }

    @Test
    void aRequestBodyKeepsItsSchemasAndTheResponseGetsCopies() {
        operation.setRequestBody(OASFactory.createRequestBody().content(body("Thing")));

        OpenEnums.declareIn(api);

        assertThat(schema("Kind")).isEqualTo(closedEnum());
        assertThat(schema("Thing").getProperties()).containsEntry("kind", reference("Kind"));
        assertThat(operation.getResponses().getAPIResponse("200").getContent())
                .isEqualTo(body("ThingResponse"));
        assertThat(schema("ThingResponse").getProperties())
                .containsEntry("kind", reference("KindResponse"))
                .containsEntry("role", reference("Role"));
        assertOpen(schema("KindResponse"));
    }

    @Test
    void aParameterKeepsItsEnum() {
        operation.addParameter(OASFactory.createParameter().schema(reference("Kind")));

        OpenEnums.declareIn(api);

        assertThat(schema("Kind")).isEqualTo(closedEnum());
        assertOpen(schema("KindResponse"));
    }

    @Test
    void aSchemaWithoutOpenEnumsIsNotCopied() {
        operation.addParameter(OASFactory.createParameter().schema(reference("Role")));
        schema("Role").addExtension("x-smallrye-private-name", "Role");

        OpenEnums.declareIn(api);

        assertThat(api.getComponents().getSchemas()).containsOnlyKeys("Thing", "Kind", "Role");
    }

    @Test
    void aCopyNeverReplacesAnotherSchema() {
        operation.addParameter(OASFactory.createParameter().schema(reference("Kind")));
        api.getComponents().addSchema("KindResponse", OASFactory.createSchema());

        assertThatThrownBy(() -> OpenEnums.declareIn(api)).hasMessageContaining("KindResponse");
    }

    private Schema schema(String name) {
        return api.getComponents().getSchemas().get(name);
    }

    private static void assertOpen(Schema schema) {
        assertThat(schema.getEnumeration()).isNull();
        assertThat(schema.get("x-extensible-enum")).isEqualTo(VALUES);
    }

    private static Schema closedEnum() {
        return OASFactory.createSchema().enumeration(VALUES);
    }

    private static Schema reference(String name) {
        return OASFactory.createSchema().ref(name);
    }

    private static Content body(String name) {
        var media = OASFactory.createMediaType().schema(reference(name));
        return OASFactory.createContent().addMediaType("application/json", media);
    }
}
