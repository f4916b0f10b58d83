package com.rechain.dao.proposal.space.permission;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.Problem;

/** Whether a user may act in a space. */
public sealed interface PermissionOutcome {
    /** The user may act, in this role. */
    record Admitted(SpaceRole role) implements PermissionOutcome {}

    /** The user may not act, or the check failed. {@code problem} is the response. */
    record Refused(Problem problem) implements PermissionOutcome {}
}
