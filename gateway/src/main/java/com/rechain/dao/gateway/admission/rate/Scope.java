package com.rechain.dao.gateway.admission.rate;

import java.util.Locale;

/** Whose requests are counted together. */
enum Scope {
    /** A person, on all devices. */
    ACCOUNT,
    /** One token for a program, so that a program that runs wild does not lock its owner out. */
    PROGRAM,
    /** All programs of an account, so that more tokens do not give more requests. */
    PROGRAMS,
    /** The signed-in callers at a network address. */
    ADDRESS,
    /** The other callers at an address. They cannot use up the limit of those who are signed in. */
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
