package com.rechain.dao.proposal.space.permission;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.Problem;

/** Whether a user may act in a space. */
public sealed interface PermissionOutcome {
    /** Yes, in this role. */
    record Admitted(SpaceRole role) implements PermissionOutcome {}

    /** No, or the membership cannot be checked now. {@code problem} is the response. */
    record Refused(Problem problem) implements PermissionOutcome {}
}
