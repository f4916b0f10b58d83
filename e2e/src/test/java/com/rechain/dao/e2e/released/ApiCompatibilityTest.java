package com.rechain.dao.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ApiCompatibilityTest {
    private static final String API =
            """
            paths:
              /things:
                get:
                  parameters: [{$ref: '#/components/parameters/Limit'}]
                  responses: {404: {$ref: '#/components/responses/NotFound'}}
            components:
              parameters: {Limit: {name: limit, in: query, required: %s}}
              responses: {NotFound: {content: {%s: {}}}}
            """;

    @Test
    void findsChangesBehindReferences() throws IOException {
        JsonNode before = new YAMLMapper().readTree(API.formatted(false, "text/plain"));
        JsonNode now = new YAMLMapper().readTree(API.formatted(true, "text/html"));

        assertThat(new ApiCompatibility(before, now, AddedValues.NONE).breaches())
                .containsExactly(
                        "get /things limit: now required",
                        "get /things 404 as text/plain: missing");
    }

    @Test
    void aClosedEnumMayGrowInRequestsButNotInResponses() throws IOException {
        String api =
                """
                paths:
                  /things:
                    get:
                      parameters: [{name: kind, in: query, schema: {$ref: '#/components/schemas/Kind'}}]
                      responses: {200: {content: {text/plain: {schema: {$ref: '#/components/schemas/Kind'}}}}}
                components: {schemas: {Kind: {enum: [%s]}}}
                """;
        JsonNode before = new YAMLMapper().readTree(api.formatted("A"));
        JsonNode now = new YAMLMapper().readTree(api.formatted("A, B"));

        assertThat(new ApiCompatibility(before, now, AddedValues.NONE).breaches())
                .containsExactly("get /things 200 B: new in a closed enum");
    }
}
