package com.rechain.dao.user.operator.space;

/** The result of setting a space's limits on members, open proposals and invitations. */
sealed interface LimitsOutcome {
    record Set(LimitsView limits) implements LimitsOutcome {}

    /** Another operator has changed the limits since they were read. */
    record Stale() implements LimitsOutcome {}

    record UnknownSpace() implements LimitsOutcome {}
}
