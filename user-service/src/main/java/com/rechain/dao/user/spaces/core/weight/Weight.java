package com.rechain.dao.user.spaces.core.weight;

import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A voting weight: a whole number of the smallest unit, of up to 38 digits, never negative. In JSON
 * it is a decimal string.
 */
public record Weight(BigInteger value) {
    /** The form of a weight in text. */
    public static final String FORM = "^(0|[1-9][0-9]{0,37})$";

    /** The validation message for a text that does not match {@link #FORM}. */
    public static final String FORM_MESSAGE = "must be a whole number of up to 38 digits";

    public static final Weight ZERO = new Weight(BigInteger.ZERO);

    /** The weight of a new member in a space without decimals. */
    public static final Weight ONE = new Weight(BigInteger.ONE);

    private static final Pattern PATTERN = Pattern.compile(FORM);

    /** The weight in {@code text}; empty if the text is not one. */
    public static Optional<Weight> parse(String text) {
        return PATTERN.matcher(text).matches()
                ? Optional.of(new Weight(new BigInteger(text)))
                : Optional.empty();
    }

    /** Converts an optional request field that was validated against {@link #FORM}. */
    public static @Nullable Weight ofValidated(@Nullable String text) {
        return text == null ? null : parse(text).orElseThrow();
    }

    public boolean isZero() {
        return value.signum() == 0;
    }

    @JsonValue
    @Override
    public String toString() {
        return value.toString();
    }
}
