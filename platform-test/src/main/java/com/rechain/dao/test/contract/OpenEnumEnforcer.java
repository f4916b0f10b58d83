package com.rechain.dao.test.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Makes validators enforce the values of open enums. Clients must accept any value there, but our
 * services may send only those that the contract lists.
 */
public final class OpenEnumEnforcer {
    /** The keyword that an open enum has in place of {@code enum}. */
    public static final String OPEN_ENUM = "x-extensible-enum";

    private OpenEnumEnforcer() {}

    /** Turns every open enum in {@code schemas} into a closed one, and returns the same node. */
    public static JsonNode enforce(JsonNode schemas) {
        if (schemas instanceof ObjectNode schema && schema.has(OPEN_ENUM)) {
            schema.set("enum", schema.remove(OPEN_ENUM));
        }
        schemas.forEach(OpenEnumEnforcer::enforce);
        return schemas;
    }
}
