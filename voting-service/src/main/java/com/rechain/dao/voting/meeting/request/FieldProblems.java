package com.rechain.dao.voting.meeting.request;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;

/** Refuses a request because of one of its fields. */
public final class FieldProblems {
    private FieldProblems() {}

    public static ProblemException of(String field, String rule, String message) {
        return new ProblemException(PlatformProblem.malformed(field, rule, message));
    }
}
