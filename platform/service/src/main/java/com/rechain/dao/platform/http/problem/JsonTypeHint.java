package com.rechain.dao.platform.http.problem;

import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains how a JSON value of the wrong type has to be written. */
final class JsonTypeHint {
    private static final int MAX_QUOTED_LENGTH = 60;
    private static final String WHOLE_NUMBER = "a whole number without quotes";
    private static final Map<Class<?>, String> SIMPLE_TYPES =
            Map.ofEntries(
                    Map.entry(String.class, "text in quotes"),
                    Map.entry(boolean.class, "true or false"),
                    Map.entry(Boolean.class, "true or false"),
                    Map.entry(UUID.class, "an id such as 01890a5d-ac96-774b-bcce-b302099a8057"),
                    Map.entry(double.class, "a number"),
                    Map.entry(Double.class, "a number"),
                    Map.entry(BigDecimal.class, "a number"),
                    Map.entry(int.class, WHOLE_NUMBER),
                    Map.entry(Integer.class, WHOLE_NUMBER),
                    Map.entry(long.class, WHOLE_NUMBER),
                    Map.entry(Long.class, WHOLE_NUMBER),
                    Map.entry(BigInteger.class, WHOLE_NUMBER));

    private JsonTypeHint() {}

    /** A sentence without its subject, such as {@code must be true or false, not 1}. */
    static String message(MismatchedInputException e) {
        Object given = e instanceof InvalidFormatException format ? format.getValue() : null;
        Class<?> type = e.getTargetType();
        if (type == String.class && given != null) {
            return "must be text in quotes: \"%s\", not %s".formatted(given, given);
        }
        return Optional.ofNullable(type)
                .flatMap(JsonTypeHint::of)
                .map(form -> "must be " + form + insteadOf(given))
                .orElse("has a value that cannot be read");
    }

    /** Describes how a value of {@code type} is written; empty for an unknown type. */
    private static Optional<String> of(Class<?> type) {
        if (type.isEnum()) {
            return Optional.of(
                    Arrays.stream(type.getEnumConstants())
                            .map(constant -> ((Enum<?>) constant).name())
                            .collect(Collectors.joining(", ", "one of ", "")));
        }
        if (type.isArray() || Collection.class.isAssignableFrom(type)) {
            return Optional.of("a list in square brackets");
        }
        return type.isRecord()
                ? Optional.of("an object in braces")
                : Optional.ofNullable(SIMPLE_TYPES.get(type));
    }

    private static String insteadOf(@Nullable Object given) {
        return switch (given) {
            case null -> "";
            case String text when text.length() > MAX_QUOTED_LENGTH ->
                    ", not \""
                            + text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED_LENGTH / 2))
                            + "…\"";
            case String text -> ", not \"" + text + "\"";
            default -> ", not " + given;
        };
    }
}
