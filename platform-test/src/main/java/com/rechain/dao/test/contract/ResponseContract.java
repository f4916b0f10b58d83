package com.rechain.dao.test.contract;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion.VersionFlag;
import com.networknt.schema.ValidationMessage;
import io.restassured.filter.Filter;
import io.restassured.filter.FilterContext;
import io.restassured.response.Response;
import io.restassured.specification.FilterableRequestSpecification;
import io.restassured.specification.FilterableResponseSpecification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Checks every response that tests receive through REST Assured against the service's OpenAPI
 * contract: status, media type and fields. A field or an enum value that is not in the contract is
 * an error.
 */
public final class ResponseContract implements Filter {
    private static final JsonSchemaFactory SCHEMAS =
            JsonSchemaFactory.getInstance(VersionFlag.V202012);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final JsonNode contract;
    private final List<Route> routes = new ArrayList<>();
    private final Map<JsonNode, JsonSchema> schemas = new ConcurrentHashMap<>();

    /** A path of the contract as a pattern for request paths. */
    private record Route(Pattern form, JsonNode operations) {
        static Route of(String path, JsonNode operations) {
            String form = path.replaceAll("\\{[^}]+}", "[^/]+");
            return new Route(Pattern.compile(form), operations);
        }
    }

    private ResponseContract(JsonNode contract) {
        this.contract = contract;
        // A path without parameters has priority over one that also matches.
        contract.path("paths").properties().stream()
                .sorted(Comparator.comparing(path -> path.getKey().replace('{', '~')))
                .forEach(path -> routes.add(Route.of(path.getKey(), path.getValue())));
    }

    static ResponseContract of(Path file) {
        try {
            JsonNode contract = OpenApiReferences.inlined(new YAMLMapper().readTree(file.toFile()));
            forbidUnknownFields(
                    OpenEnumEnforcer.enforce(contract).path("components").path("schemas"));
            return new ResponseContract(contract);
        } catch (IOException e) {
            throw new UncheckedIOException("no contract " + file, e);
        }
    }

    /** Allows only the named fields in objects. */
    private static void forbidUnknownFields(JsonNode schema) {
        if (schema instanceof ObjectNode object
                && object.path("properties").isObject()
                && !object.has("additionalProperties")) {
            object.put("additionalProperties", false);
        }
        schema.forEach(ResponseContract::forbidUnknownFields);
    }

    @Override
    public Response filter(
            FilterableRequestSpecification request,
            FilterableResponseSpecification expected,
            FilterContext context) {
        Response response = context.next(request, expected);
        if (isCompressed(response)) {
            return response;
        }
        String breach =
                breach(
                        request.getMethod(),
                        URI.create(request.getURI()).getPath(),
                        response.statusCode(),
                        response.contentType(),
                        response.asString());
        if (!breach.isEmpty()) {
            throw new AssertionError(breach);
        }
        return response;
    }

    /** Whether the body is still compressed, because the test set Accept-Encoding itself. */
    private static boolean isCompressed(Response response) {
        return response.header("Content-Encoding") != null && !response.asString().startsWith("{");
    }

    /**
     * Describes how a response breaks the contract; empty if it does not, or if the contract does
     * not have the operation.
     */
    String breach(String method, String path, int status, String mediaType, String body) {
        Optional<JsonNode> operations =
                routes.stream()
                        .filter(route -> route.form().matcher(path).matches())
                        .findFirst()
                        .map(Route::operations);
        JsonNode operation =
                operations.map(all -> all.path(method.toLowerCase(Locale.ROOT))).orElse(null);
        if (operation == null || operation.isMissingNode()) {
            return "";
        }
        String where = "%s %s answered %d: ".formatted(method, path, status);
        JsonNode answers = operation.path("responses");
        JsonNode answer = answers.path(Integer.toString(status));
        if (answer.isMissingNode() && status >= 400) {
            answer = answers.path("default");
        }
        if (answer.isMissingNode()) {
            return where + "the contract does not have this status";
        }
        JsonNode content = answer.path("content");
        if (body.isEmpty()) {
            return content.isEmpty() ? "" : where + "the contract promises a body";
        }
        String type = mediaType.split(";", 2)[0].strip();
        if (!content.has(type)) {
            return where + "the contract has no " + type;
        }
        return type.endsWith("json")
                ? bodyBreach(where, content.path(type).path("schema"), body)
                : "";
    }

    private String bodyBreach(String where, JsonNode schema, String body) {
        Set<ValidationMessage> breaches;
        try {
            breaches =
                    schemas.computeIfAbsent(schema, this::compile)
                            .validate(
                                    JSON.readTree(body),
                                    run ->
                                            run.getExecutionConfig()
                                                    .setFormatAssertionsEnabled(true));
        } catch (JsonProcessingException e) {
            return where + "not JSON: " + body;
        }
        return breaches.isEmpty() ? "" : "%s%s in %s".formatted(where, breaches, body);
    }

    private JsonSchema compile(JsonNode schema) {
        ObjectNode whole = JSON.createObjectNode();
        whole.set("components", contract.path("components"));
        whole.putArray("allOf").add(schema);
        return SCHEMAS.getSchema(whole);
    }
}
