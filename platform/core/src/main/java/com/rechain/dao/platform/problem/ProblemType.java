package com.rechain.dao.platform.problem;

import java.util.Locale;

/**
 * A kind of error that an API can respond with. Each service lists its own in one enum; the common
 * ones are in {@link PlatformProblem}. The code is a contract, the title may be reworded.
 */
public interface ProblemType {
    /** The name of the enum constant. */
    String name();

    int status();

    /** One short sentence for people, the same for every occurrence. */
    String title();

    /** The stable code that programs branch on: the constant's name in kebab case. */
    default String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * A problem of this type. {@code detail} is for people and contains neither class names nor
     * SQL.
     */
    default Problem with(String detail) {
        return Problem.of(this, detail);
    }

    /** An exception that carries a problem of this type; see {@link #with}. */
    default ProblemException exception(String detail) {
        return new ProblemException(with(detail));
    }
}
