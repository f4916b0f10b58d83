package com.rechain.dao.platform.http.problem;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.exc.StreamReadException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.json.TimeText;
import java.time.Instant;
import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explains what is wrong with a JSON body: the field, its value and what is expected. Class names
 * are not shown.
 */
final class JsonProblems {
    private JsonProblems() {}

    static Problem of(JsonProcessingException e) {
        return switch (e) {
            case JsonMappingException mapping
                    when mapping.getCause() instanceof ProblemException cause ->
                    cause.problem();
            // A number that is too large for its type, such as 99999999999 for an int.
            case JsonMappingException mapping
                    when mapping.getCause() instanceof InputCoercionException ->
                    fieldProblem(mapping, "type", "must be a whole number with fewer digits");
            // Invalid JSON is recognised by its cause, however deep in the body it is.
            case JsonMappingException mapping
                    when mapping.getCause() instanceof StreamConstraintsException cause ->
                    of(cause);
            case JsonMappingException mapping
                    when mapping.getCause() instanceof StreamReadException cause ->
                    unreadable(cause);
            case UnrecognizedPropertyException unknown ->
                    fieldProblem(unknown, "known-field", "is not known here" + known(unknown));
            case MismatchedInputException time when time.getTargetType() == Instant.class ->
                    unreadableTime(time);
            case MismatchedInputException mismatch ->
                    fieldProblem(mismatch, "type", JsonTypeHint.message(mismatch));
            case JsonMappingException mapping ->
                    fieldProblem(mapping, "value", "has an invalid value");
            case StreamConstraintsException _ ->
                    PlatformProblem.MALFORMED_REQUEST.with(
                            "The body is nested too deeply, or a name, number or text in it is too long.");
            case StreamReadException unreadable -> unreadable(unreadable);
            default -> PlatformProblem.MALFORMED_REQUEST.with("The body is not valid JSON.");
        };
    }

    private static Problem unreadableTime(MismatchedInputException e) {
        String given = e instanceof InvalidFormatException f ? String.valueOf(f.getValue()) : "";
        String field = FieldPath.of(e.getPath());
        String message = TimeText.explain(given);
        return PlatformProblem.MALFORMED_REQUEST
                .with("`%s`: %s".formatted(field, message))
                .because(field, "type", message);
    }

    private static Problem fieldProblem(JsonMappingException e, String rule, String message) {
        return fieldProblem(FieldPath.of(e.getPath()), rule, message);
    }

    private static Problem fieldProblem(String field, String rule, String message) {
        return PlatformProblem.MALFORMED_REQUEST
                .with("%s %s.".formatted(field, message))
                .because(field, rule, message);
    }

    private static String known(UnrecognizedPropertyException e) {
        Collection<Object> known = e.getKnownPropertyIds();
        return known == null || known.isEmpty()
                ? ""
                : known.stream()
                        .map(Object::toString)
                        .sorted()
                        .collect(Collectors.joining(", ", "; known are ", ""));
    }

    private static Problem unreadable(StreamReadException e) {
        String place = position(e.getLocation());
        // The parser distinguishes these errors only by their messages.
        String reason = String.valueOf(e.getOriginalMessage());
        if (reason.startsWith("Duplicate field")) {
            return fieldProblem(FieldPath.of(e.getProcessor()), "unique", "must appear only once");
        }
        if (reason.startsWith("Invalid UTF-8")) {
            String message = "must be in UTF-8; this looks like Latin-1 or Windows-1252" + place;
            return fieldProblem(FieldPath.of(e.getProcessor()), "encoding", message);
        }
        return PlatformProblem.MALFORMED_REQUEST.with("The body is not valid JSON" + place + ".");
    }

    private static String position(@Nullable JsonLocation location) {
        return location == null
                ? ""
                : " at line %d, column %d".formatted(location.getLineNr(), location.getColumnNr());
    }
}
