package com.rechain.dao.test.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Follows the references of an OpenAPI document to shared responses, parameters and examples. */
public final class OpenApiReferences {
    private OpenApiReferences() {}

    /** Returns a copy with all references inlined, except to schemas, which can be recursive. */
    public static JsonNode inlined(JsonNode document) {
        JsonNode copy = document.deepCopy();
        inline(copy.path("paths"), document);
        return copy;
    }

    private static void inline(JsonNode node, JsonNode document) {
        String reference = node.path("$ref").asText();
        if (node instanceof ObjectNode object && reference.matches("#/components/(?!schemas/).*")) {
            object.remove("$ref");
            document.requiredAt(reference.substring(1))
                    .deepCopy()
                    .forEachEntry(object::putIfAbsent);
        }
        node.forEach(child -> inline(child, document));
    }
}
