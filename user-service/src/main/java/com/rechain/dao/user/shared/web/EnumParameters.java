package com.rechain.dao.user.shared.web;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Parses query parameters as enum values. */
public final class EnumParameters {
    private EnumParameters() {}

    /**
     * The value of the parameter {@code name}; null if there is none.
     *
     * @throws ProblemException {@code malformed-request} if it is not one of {@code values}
     */
    public static <E extends Enum<E>> @Nullable E of(
            String name, @Nullable String text, E[] values) {
        if (text == null) {
            return null;
        }
        return Arrays.stream(values)
                .filter(value -> value.name().equals(text))
                .findFirst()
                .orElseThrow(() -> {
                    String expected = "must be one of " + Arrays.toString(values);
                    return new ProblemException(
                            PlatformProblem.MALFORMED_REQUEST
                                    .with(name + " " + expected + ".")
                                    .because(name, "one-of", expected));
                });
    }
}
