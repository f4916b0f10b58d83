package com.rechain.dao.user.operator;

/** The result of appointing or dismissing an operator. */
sealed interface OperatorOutcome {
    record Appointed(OperatorView operator) implements OperatorOutcome {}

    record AlreadyOperator(OperatorView operator) implements OperatorOutcome {}

    /** The user is not an operator now. Also returned if they were not one before. */
    record Dismissed() implements OperatorOutcome {}

    /** Refused: the operator is listed in the configuration, and must be removed there. */
    record NamedByConfiguration() implements OperatorOutcome {}

    record LastOperator() implements OperatorOutcome {}

    /** An operator must be dismissed before another person can be appointed. */
    record TooManyOperators() implements OperatorOutcome {}

    /** The caller was dismissed concurrently. */
    record NotAllowed() implements OperatorOutcome {}

    record UnknownUser() implements OperatorOutcome {}
}
