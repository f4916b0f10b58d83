package com.rechain.dao.user.operator.account;

/** The result of suspending or restoring an account. */
sealed interface SuspensionOutcome {
    record Suspended() implements SuspensionOutcome {}

    /** The account was suspended before. The first reason stays. */
    record AlreadySuspended() implements SuspensionOutcome {}

    /** The account is active. This is also the result of restoring it again. */
    record Restored() implements SuspensionOutcome {}

    /** Refused: an operator must be dismissed before being suspended. */
    record IsOperator() implements SuspensionOutcome {}

    /** There is no such account, or it was closed. */
    record UnknownAccount() implements SuspensionOutcome {}
}
