package com.rechain.dao.proposal.proposal.execution.attempt;

/** The result of one attempt to carry out an action. */
public sealed interface ActionResult {
    /** A human-readable description of the result. */
    String detail();

    /** The action is done. */
    record Done(String detail) implements ActionResult {}

    /** The attempt failed or its result is unknown. It is retried. */
    record Unsure(String detail) implements ActionResult {}

    /** The receiver refuses the action. A retry would be refused as well. */
    record Refused(String detail) implements ActionResult {}
}
