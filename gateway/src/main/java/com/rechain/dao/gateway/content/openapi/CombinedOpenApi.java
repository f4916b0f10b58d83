package com.rechain.dao.gateway.content.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.gateway.GatewayProblem;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Combines the OpenAPI descriptions of the services into one. Internal paths are left out. If two
 * services define different components with the same name, one of them is renamed.
 */
public final class CombinedOpenApi {
    private static final String INTERNAL = "/internal/";
    private static final String REFERENCE = "$ref";
    private static final String ACCESS_TOKEN = "accessToken";
    private static final String ERROR_CODES = "/properties/code/x-extensible-enum";

    private final ObjectNode combined = JsonNodeFactory.instance.objectNode();
    private final Set<String> tags = new LinkedHashSet<>();

    /**
     * @param introduction the text before the routes, in Markdown
     */
    public CombinedOpenApi(String title, String version, String introduction) {
        combined.put("openapi", "3.1.0");
        combined.putObject("info")
                .put("title", title)
                .put("version", version)
                .put("description", introduction);
        combined.putArray("servers").addObject().put("url", "/");
        // Public routes accept an access token too, which reveals drafts and private spaces.
        ArrayNode security = combined.putArray("security");
        security.addObject();
        security.addObject().putArray(ACCESS_TOKEN);
        combined.putArray("tags");
        combined.putObject("paths");
        combined.putObject("components");
    }

    /** Adds the description of {@code service}, or of the gateway itself. */
    public void add(String service, JsonNode description) {
        JsonNode renamed = description.deepCopy();
        // A renaming changes the components that refer to it, which may then conflict too.
        Map<String, String> renamings;
        do {
            renamings = conflicts(service, renamed);
            renamings.forEach(
                    (oldReference, newReference) -> rename(renamed, oldReference, newReference));
        } while (!renamings.isEmpty());
        addPaths(renamed.path("paths"));
        addComponents(renamed.path("components"));
        addTags(renamed.path("tags"));
    }

    public ObjectNode document() {
        ObjectNode document = combined.deepCopy();
        for (Map.Entry<String, JsonNode> schema : document.at("/components/schemas").properties()) {
            if (schema.getKey().endsWith("Problem")
                    && schema.getValue().at(ERROR_CODES) instanceof ArrayNode codes) {
                addOwnCodes(codes);
            }
        }
        return document;
    }

    /** Adds the gateway's error codes to a service's list: they can occur on any route. */
    private static void addOwnCodes(ArrayNode codes) {
        Set<String> all = new TreeSet<>();
        codes.forEach(code -> all.add(code.asText()));
        Stream.of(GatewayProblem.values()).forEach(own -> all.add(own.code()));
        codes.removeAll();
        all.forEach(codes::add);
    }

    private void addPaths(JsonNode paths) {
        ObjectNode all = combined.withObjectProperty("paths");
        for (Map.Entry<String, JsonNode> path : paths.properties()) {
            if (path.getKey().startsWith(INTERNAL)) {
                continue;
            }
            // Two services can serve different methods of one path.
            path.getValue().forEachEntry(all.withObjectProperty(path.getKey())::set);
        }
    }

    private void addComponents(JsonNode components) {
        ObjectNode all = combined.withObjectProperty("components");
        for (Map.Entry<String, JsonNode> kind : components.properties()) {
            kind.getValue().forEachEntry(all.withObjectProperty(kind.getKey())::set);
        }
    }

    private void addTags(JsonNode more) {
        ArrayNode all = combined.withArrayProperty("tags");
        for (JsonNode tag : more) {
            if (tags.add(tag.path("name").asText())) {
                all.add(tag);
            }
        }
    }

    /** Finds components whose names are already taken; maps old references to new ones. */
    private Map<String, String> conflicts(String service, JsonNode description) {
        Map<String, String> renamings = new LinkedHashMap<>();
        ObjectNode components = (ObjectNode) combined.path("components");
        for (Map.Entry<String, JsonNode> kind : description.path("components").properties()) {
            for (Map.Entry<String, JsonNode> one : kind.getValue().properties()) {
                JsonNode present = components.path(kind.getKey()).path(one.getKey());
                if (!present.isMissingNode() && !present.equals(one.getValue())) {
                    String referencePrefix = "#/components/" + kind.getKey() + "/";
                    renamings.put(
                            referencePrefix + one.getKey(),
                            referencePrefix + prefix(service) + one.getKey());
                }
            }
        }
        return renamings;
    }

    private static String prefix(String service) {
        String word = service.replaceFirst("-.*", "");
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    private void rename(JsonNode description, String oldReference, String newReference) {
        String[] from = oldReference.split("/");
        ObjectNode ofKind = (ObjectNode) description.path("components").path(from[2]);
        JsonNode component = ofKind.remove(from[3]);
        if (ofKind.putIfAbsent(newReference.split("/")[3], component) != null) {
            throw new IllegalStateException(
                    "Cannot rename %s: %s exists".formatted(oldReference, newReference));
        }
        updateReferences(description, oldReference, newReference);
    }

    private void updateReferences(JsonNode node, String oldReference, String newReference) {
        if (node instanceof ObjectNode object
                && oldReference.equals(object.path(REFERENCE).asText())) {
            object.put(REFERENCE, newReference);
        }
        node.forEach(child -> updateReferences(child, oldReference, newReference));
    }
}
