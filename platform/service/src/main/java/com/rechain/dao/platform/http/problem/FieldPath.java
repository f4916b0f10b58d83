package com.rechain.dao.platform.http.problem;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.databind.JsonMappingException.Reference;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats a position in a JSON body for error messages: {@code parts[1].name}, or {@code item
 * 2.name} if the body itself is a list.
 */
final class FieldPath {
    private static final String BODY = "body";

    private FieldPath() {}

    /** The position at which reading an object failed. */
    static String of(List<Reference> path) {
        return join(path.stream().map(step -> step(step.getFieldName(), step.getIndex())).toList());
    }

    /** The current position of {@code parser}. */
    static String of(@Nullable JsonParser parser) {
        Deque<String> steps = new ArrayDeque<>();
        JsonStreamContext context = parser == null ? null : parser.getParsingContext();
        while (context != null && !context.inRoot()) {
            if (context.inArray() || context.getCurrentName() != null) {
                steps.push(step(context.getCurrentName(), context.getCurrentIndex()));
            }
            context = context.getParent();
        }
        return join(steps);
    }

    private static String step(@Nullable String name, int index) {
        return name == null ? "[" + index + "]" : name;
    }

    private static String join(Collection<String> steps) {
        String path = steps.isEmpty() ? BODY : String.join(".", steps).replace(".[", "[");
        int end = path.indexOf(']');
        return path.startsWith("[")
                ? "item " + (Integer.parseInt(path.substring(1, end)) + 1) + path.substring(end + 1)
                : path;
    }
}
