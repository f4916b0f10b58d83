package com.rechain.dao.gateway.admission.rate;

import java.util.Locale;

/** The group of callers whose requests share one rate limit. */
enum RateLimitScope {
    /** A person, on all devices. */
    ACCOUNT,
    /** One API token, so that a runaway program does not lock its owner out. */
    PROGRAM,
    /** All API tokens of an account, so that more tokens do not allow more requests. */
    PROGRAMS,
    /** The signed-in callers at an IP address. */
    ADDRESS,
    /** The anonymous callers at an IP address; they cannot use up the signed-in limit. */
    GUESTS;

    private static final int PROGRAMS_AT_FULL_RATE = 3;

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    long quota(RequestKind kind, RateLimitsConfig config) {
        long quota =
                switch (this) {
                    case ACCOUNT, PROGRAM -> kind.perAccount(config);
                    case PROGRAMS -> (long) PROGRAMS_AT_FULL_RATE * kind.perAccount(config);
                    case ADDRESS, GUESTS -> kind.perAddress(config);
                };
        return quota * config.factor();
    }
}
