package com.rechain.dao.platform.problem;

/**
 * Carries a {@link Problem} out of code that cannot return one, such as filters, parsers and
 * infrastructure. Use cases return expected outcomes as sealed results instead.
 */
public final class ProblemException extends RuntimeException {
    private final transient Problem problem;

    public ProblemException(Problem problem) {
        super(problem.code() + ": " + problem.detail());
        this.problem = problem;
    }

    public ProblemException(Problem problem, Throwable cause) {
        super(problem.code() + ": " + problem.detail(), cause);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
