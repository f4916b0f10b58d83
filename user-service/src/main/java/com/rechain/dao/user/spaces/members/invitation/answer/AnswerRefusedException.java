package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.problem.Problem;

/** Carries a refusal out of a transaction that must be rolled back. */
final class AnswerRefusedException extends RuntimeException {
    private final transient Problem problem;

    AnswerRefusedException(Problem problem) {
        super(problem.code(), null, false, false);
        this.problem = problem;
    }

    Problem problem() {
        return problem;
    }
}
