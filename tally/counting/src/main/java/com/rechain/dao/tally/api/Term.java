package com.rechain.dao.tally.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The base of enum-like types that can gain values in later versions. Compare them with {@code
 * equals}, and expect codes that have no constant.
 */
public abstract class Term {
    private final String code;

    Term(String code) {
        this.code = Objects.requireNonNull(code);
    }

    /** The value as it is written in JSON. */
    public final String code() {
        return code;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof Term term
                && term.getClass() == getClass()
                && term.code.equals(code);
    }

    @Override
    public final int hashCode() {
        return code.hashCode();
    }

    @Override
    public final String toString() {
        return code;
    }
}
