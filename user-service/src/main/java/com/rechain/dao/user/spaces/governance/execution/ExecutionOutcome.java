package com.rechain.dao.user.spaces.governance.execution;

import com.rechain.dao.platform.problem.Problem;

/** The result of executing an action of a passed proposal, such as a change of roles. */
public sealed interface ExecutionOutcome {
    /** The action is done: by this request or an earlier one. */
    record Done(String result) implements ExecutionOutcome {}

    /** The action cannot be carried out. Nothing has changed. */
    record Refused(Problem problem) implements ExecutionOutcome {}
}
