package com.rechain.dao.e2e.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.released.SchemaCompatibility.Direction;
import com.rechain.dao.test.contract.OpenApiReferences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds incompatible changes between a released OpenAPI description and the current one. */
final class ApiCompatibility {
    private final JsonNode before;
    private final JsonNode now;
    private final AddedValues added;
    private final List<String> found = new ArrayList<>();

    ApiCompatibility(JsonNode before, JsonNode now, AddedValues added) {
        this.added = added;
        this.before = OpenApiReferences.inlined(before);
        this.now = OpenApiReferences.inlined(now);
    }

    List<String> breaches() {
        for (Map.Entry<String, JsonNode> path : before.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                JsonNode same = now.path("paths").path(path.getKey()).path(operation.getKey());
                String place = operation.getKey() + " " + path.getKey();
                if (same.isMissingNode()) {
                    found.add(place + ": missing");
                } else {
                    compare(place, operation.getValue(), same);
                }
            }
        }
        return found;
    }

    private void compare(String place, JsonNode was, JsonNode is) {
        // Generated clients name their methods after it.
        if (was.has("operationId") && !was.path("operationId").equals(is.path("operationId"))) {
            found.add("%s: operationId is now %s".formatted(place, is.path("operationId")));
        }
        parameters(place, was, is);
        body(place + " body", was.path("requestBody"), is.path("requestBody"));
        responses(place, was, is);
    }

    private void parameters(String place, JsonNode was, JsonNode is) {
        for (JsonNode parameter : was.path("parameters")) {
            JsonNode same = find(is.path("parameters"), parameter);
            String inner = place + " " + parameter.path("name").asText();
            if (same.isMissingNode()) {
                found.add(inner + ": missing");
            } else {
                schemas(Direction.WRITTEN, inner, parameter.path("schema"), same.path("schema"));
            }
        }
        for (JsonNode parameter : is.path("parameters")) {
            JsonNode old = find(was.path("parameters"), parameter);
            if (parameter.path("required").asBoolean() && !old.path("required").asBoolean()) {
                found.add(place + " " + parameter.path("name").asText() + ": now required");
            }
        }
    }

    private void body(String place, JsonNode was, JsonNode is) {
        if (is.path("required").asBoolean() && !was.path("required").asBoolean()) {
            found.add(place + ": now required");
        }
        contents(Direction.WRITTEN, place, was, is);
    }

    private void responses(String place, JsonNode was, JsonNode is) {
        for (Map.Entry<String, JsonNode> answer : was.path("responses").properties()) {
            JsonNode same = is.path("responses").path(answer.getKey());
            if (same.isMissingNode()) {
                // Clients do not depend on an error that can no longer occur.
                if (answer.getKey().startsWith("2")) {
                    found.add(place + " " + answer.getKey() + ": missing");
                }
            } else {
                contents(Direction.READ, place + " " + answer.getKey(), answer.getValue(), same);
                headers(place + " " + answer.getKey(), answer.getValue(), same);
            }
        }
    }

    private void headers(String place, JsonNode was, JsonNode is) {
        for (Map.Entry<String, JsonNode> header : was.path("headers").properties()) {
            if (!is.path("headers").has(header.getKey())) {
                found.add(place + " header " + header.getKey() + ": missing");
            }
        }
    }

    private void contents(Direction direction, String place, JsonNode was, JsonNode is) {
        for (Map.Entry<String, JsonNode> content : was.path("content").properties()) {
            JsonNode same = is.path("content").path(content.getKey());
            if (same.isMissingNode()) {
                found.add(place + " as " + content.getKey() + ": missing");
            } else {
                schemas(direction, place, content.getValue().path("schema"), same.path("schema"));
            }
        }
    }

    private void schemas(Direction direction, String place, JsonNode was, JsonNode is) {
        found.addAll(
                new SchemaCompatibility(before, now, direction, added).breaches(place, was, is));
    }

    private static JsonNode find(JsonNode parameters, JsonNode wanted) {
        for (JsonNode parameter : parameters) {
            if (parameter.path("name").equals(wanted.path("name"))
                    && parameter.path("in").equals(wanted.path("in"))) {
                return parameter;
            }
        }
        return parameters.path("none");
    }
}
