package com.rechain.dao.user.identity.password.policy;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;

/** Why a password is refused. */
public enum PasswordFlaw {
    TOO_SHORT("min-length", "must have at least 15 characters"),
    TOO_LONG("max-length", "must have at most 128 characters"),
    ILL_FORMED("unicode", "must be valid Unicode"),
    COMMON("common", "is one of the most common passwords, or one made longer in a simple way"),
    ABOUT_YOU(
            "context",
            "consists mostly of your name, handle or address, or of the name of this platform");

    private final String rule;
    private final String message;

    PasswordFlaw(String rule, String message) {
        this.rule = rule;
        this.message = message;
    }

    /** The stable name of the rule. */
    public String rule() {
        return rule;
    }

    public String message() {
        return message;
    }

    /** The response to a request whose {@code field} has this password. */
    public Problem problem(String field) {
        return PlatformProblem.MALFORMED_REQUEST
                .with("This password cannot be used: it " + message + ".")
                .because(field, rule, message);
    }
}
