package com.rechain.dao.proposal.proposal.action;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.proposal.StrictUuid;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one JSON object that a user sent, and collects an error for each field that
 * is wrong. Its methods return null for a wrong field.
 */
final class JsonFields {
    private final String path;
    private final ObjectNode object;
    private final List<FieldError> errors;
    private final Set<String> readNames = new HashSet<>();

    JsonFields(String path, JsonNode node, List<FieldError> errors) {
        this.path = path;
        this.errors = errors;
        if (node instanceof ObjectNode given) {
            this.object = given;
        } else {
            this.object = JsonNodeFactory.instance.objectNode();
            errors.add(new FieldError(path, "type", "It must be a JSON object."));
        }
    }

    /** The value of a field; null if it is missing or null. */
    @Nullable JsonNode find(String name) {
        readNames.add(name);
        JsonNode node = object.get(name);
        return node == null || node.isNull() ? null : node;
    }

    @Nullable String text(String name, int max) {
        JsonNode node = find(name);
        if (node == null || !node.isTextual()) {
            refuse(name, "required", "It must be a text that is not empty.");
            return null;
        }
        String text = WrittenText.clean(node.textValue());
        Optional<FieldError> error = TextRule.lines(1, max).check(path + "." + name, text);
        error.ifPresent(errors::add);
        return error.isEmpty() ? text : null;
    }

    <E extends Enum<E>> @Nullable E constant(String name, List<E> constants) {
        JsonNode node = find(name);
        for (E constant : constants) {
            if (node != null && constant.name().equals(node.textValue())) {
                return constant;
            }
        }
        refuse(name, "known-" + name, "It must be one of " + constants + ".");
        return null;
    }

    @Nullable Long wholeNumber(String name, long min, long max) {
        JsonNode node = find(name);
        if (node == null) {
            return null;
        }
        if (!node.isIntegralNumber() || !node.canConvertToLong()) {
            refuse(name, "type", "It must be a whole number.");
            return null;
        }
        if (node.longValue() < min || node.longValue() > max) {
            refuse(name, "range", "It must be from " + min + " to " + max + ".");
            return null;
        }
        return node.longValue();
    }

    /** The id in a field; null if there is none. */
    @Nullable UUID id(String name) {
        JsonNode node = find(name);
        if (node == null) {
            return null;
        }
        UUID id = StrictUuid.parse(node.textValue()).orElse(null);
        if (id == null) {
            refuse(name, "uuid", "It must be a UUID.");
        }
        return id;
    }

    /** Adds an error for every field that was not read. */
    void refuseUnknown() {
        for (String name : object.properties().stream().map(Map.Entry::getKey).toList()) {
            if (!readNames.contains(name)) {
                refuse(name, "known-member", "There is no such field. Remove it.");
            }
        }
    }

    void refuse(String name, String rule, String message) {
        errors.add(new FieldError(path + "." + name, rule, message));
    }
}
