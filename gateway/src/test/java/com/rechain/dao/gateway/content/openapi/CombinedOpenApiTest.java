package com.rechain.dao.gateway.content.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CombinedOpenApiTest {
    private final CombinedOpenApi combined = new CombinedOpenApi("Suite", "v1", "How to");

    @Test
    void containsThePathsOfAllServices() throws IOException {
        combined.add(
                "user-service", yaml("paths: {/api/v1/users: {get: {}}, /api/v1/x: {get: {}}}"));
        combined.add(
                "voting-service", yaml("paths: {/api/v1/log: {get: {}}, /api/v1/x: {put: {}}}"));

        JsonNode paths = combined.document().path("paths");

        assertThat(paths.fieldNames())
                .toIterable()
                .containsExactly("/api/v1/users", "/api/v1/x", "/api/v1/log");
        assertThat(paths.path("/api/v1/x").fieldNames()).toIterable().containsExactly("get", "put");
    }

    @Test
    void everyListOfErrorCodesHasThoseOfTheGateway() throws IOException {
        String problem =
                "components: {schemas: {Problem: {properties: {code: {x-extensible-enum: [%s]}}}}}";
        combined.add("user-service", yaml(problem.formatted("handle-taken")));
        combined.add("voting-service", yaml(problem.formatted("vote-closed")));

        JsonNode schemas = combined.document().at("/components/schemas");

        assertThat(schemas.at("/Problem/properties/code/x-extensible-enum").toString())
                .contains("handle-taken", "ambiguous-path");
        assertThat(schemas.at("/VotingProblem/properties/code/x-extensible-enum").toString())
                .contains("vote-closed", "ambiguous-path");
    }

    @Test
    void beginsWithHowToUseTheApi() {
        assertThat(combined.document().at("/info/description").asText()).isEqualTo("How to");
    }

    @Test
    void publicRoutesAcceptTheTokenToo() {
        assertThat(combined.document().path("security")).hasToString("[{},{\"accessToken\":[]}]");
    }

    @Test
    void leavesOutInternalPaths() throws IOException {
        combined.add("user-service", yaml("paths: {/internal/v1/spaces: {get: {}}}"));

        assertThat(combined.document().path("paths")).isEmpty();
    }

    @Test
    void containsEachTagOnce() throws IOException {
        combined.add("user-service", yaml("tags: [{name: users}, {name: health}]"));
        combined.add("voting-service", yaml("tags: [{name: health}]"));

        assertThat(combined.document().path("tags")).hasSize(2);
    }

    @Test
    void containsEqualComponentsOnce() throws IOException {
        String problem = "components: {schemas: {Problem: {type: object}}}";
        combined.add("user-service", yaml(problem));
        combined.add("voting-service", yaml(problem));

        assertThat(combined.document().at("/components/schemas").fieldNames())
                .toIterable()
                .containsExactly("Problem");
    }

    @Test
    void renamesADifferentComponentWithTheSameName() throws IOException {
        combined.add("user-service", yaml("components: {schemas: {Page: {type: object}}}"));
        combined.add(
                "voting-service",
                yaml(
                        """
                        paths:
                          /api/v1/log: {get: {x: {$ref: '#/components/schemas/Page'}}}
                        components:
                          schemas:
                            Page: {type: array}
                            Outer: {properties: {page: {$ref: '#/components/schemas/Page'}}}
                        """));

        JsonNode document = combined.document();

        assertThat(document.at("/components/schemas/Page/type").asText()).isEqualTo("object");
        assertThat(document.at("/components/schemas/VotingPage/type").asText()).isEqualTo("array");
        assertThat(document.findValuesAsText("$ref"))
                .containsExactly(
                        "#/components/schemas/VotingPage", "#/components/schemas/VotingPage");
    }

    @Test
    void renamesADifferentComponentOfTheGateway() throws IOException {
        combined.add("user-service", yaml("components: {schemas: {Problem: {type: object}}}"));
        combined.add("gateway", yaml("components: {schemas: {Problem: {type: array}}}"));

        assertThat(combined.document().at("/components/schemas/GatewayProblem/type").asText())
                .isEqualTo("array");
    }

    @Test
    void anEqualResponseKeepsTheSchemaOfItsService() throws IOException {
        String api =
                """
                paths: {%1$s: {$ref: '#/components/responses/NotFound'}}
                components:
                  responses: {NotFound: {schema: {$ref: '#/components/schemas/Problem'}}}
                  schemas: {Problem: {title: %1$s}}
                """;
        combined.add("user-service", yaml(api.formatted("/users")));
        combined.add("voting-service", yaml(api.formatted("/log")));

        assertThat(combined.document().findValuesAsText("$ref"))
                .containsExactly(
                        "#/components/responses/NotFound",
                        "#/components/responses/VotingNotFound",
                        "#/components/schemas/Problem",
                        "#/components/schemas/VotingProblem");
    }

    @Test
    void aRenamingReplacesNoOtherComponent() throws IOException {
        combined.add("user-service", yaml("components: {schemas: {Page: {type: object}}}"));
        JsonNode voting = yaml("components: {schemas: {Page: {}, VotingPage: {}}}");

        assertThatThrownBy(() -> combined.add("voting-service", voting))
                .hasMessageEndingWith("VotingPage exists");
    }

    private static JsonNode yaml(String text) throws IOException {
        return new YAMLMapper().readTree(text);
    }
}
