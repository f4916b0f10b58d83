package com.rechain.dao.proposal.space.permission;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.Problem;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;

/** Whether a user may act in a space. */
public sealed interface PermissionOutcome {
    /** The user may act, in this role. */
    record Admitted(SpaceRole role) implements PermissionOutcome {}

    /** The user may not act, or the check failed. {@code problem} is the response. */
    record Refused(Problem problem) implements PermissionOutcome {}

    /** The response of {@code action} for the user's role if admitted; otherwise the refusal. */
    default Response whenAdmitted(Function<SpaceRole, Response> action) {
        return switch (this) {
            case Admitted(SpaceRole role) -> action.apply(role);
            case Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }
}
