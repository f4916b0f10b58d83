package com.rechain.dao.voting.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion.VersionFlag;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The schemas that are written by hand, in {@code META-INF/openapi.yaml}. */
public final class ApiSchemas {
    private static final JsonNode DOCUMENT = closed();
    private static final Map<String, JsonSchema> SCHEMAS = new ConcurrentHashMap<>();

    private ApiSchemas() {}

    private static JsonNode closed() {
        JsonNode document = read();
        close(document.at("/components/schemas"));
        return document;
    }

    /** The document as it is written. */
    public static JsonNode read() {
        try (InputStream in = ApiSchemas.class.getResourceAsStream("/META-INF/openapi.yaml")) {
            return new YAMLMapper().readTree(Objects.requireNonNull(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Refuses fields that the schema does not name, although later versions may add some. */
    private static void close(JsonNode schema) {
        if (schema instanceof ObjectNode object && object.path("properties").isObject()) {
            object.put("additionalProperties", false);
        }
        schema.forEach(ApiSchemas::close);
    }

    /** Fails if {@code value} does not match the schema with this name. */
    public static void assertFits(String name, JsonNode value) {
        JsonSchema schema = SCHEMAS.computeIfAbsent(name, ApiSchemas::compile);

        assertThat(
                        schema.validate(
                                value,
                                run -> run.getExecutionConfig().setFormatAssertionsEnabled(true)))
                .as("%s", value)
                .isEmpty();
    }

    private static JsonSchema compile(String name) {
        ObjectNode schema = DOCUMENT.deepCopy();
        schema.put("$ref", "#/components/schemas/" + name);
        return JsonSchemaFactory.getInstance(VersionFlag.V202012).getSchema(schema);
    }

    /** The constants at a path below the named schemas. */
    public static Set<String> constants(String place) {
        Set<String> constants = new HashSet<>();
        DOCUMENT.at("/components/schemas/" + place)
                .path("enum")
                .forEach(constant -> constants.add(constant.asText()));
        return constants;
    }
}
