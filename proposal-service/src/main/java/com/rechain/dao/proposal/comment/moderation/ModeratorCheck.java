package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.proposal.api.RequiredSpace;
import com.rechain.dao.proposal.space.permission.PermissionOutcome;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets only moderators of a space act: guardians, moderators, admins and owners. */
@ApplicationScoped
public class ModeratorCheck {
    private final SpacePermissions permissions;

    ModeratorCheck(SpacePermissions permissions) {
        this.permissions = permissions;
    }

    /** Runs {@code action} with the user's role if the user is a moderator; otherwise refuses. */
    Response whenModerator(
            @Nullable UUID spaceId, UUID userId, Function<SpaceRole, Response> action) {
        if (spaceId == null) {
            return RequiredSpace.missing();
        }
        return switch (permissions.admit(spaceId, userId, SpaceRole.MEMBER)) {
            case PermissionOutcome.Refused(Problem problem) -> ProblemResponses.of(problem);
            case PermissionOutcome.Admitted(SpaceRole role) when role.moderates() ->
                    action.apply(role);
            case PermissionOutcome.Admitted _ ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only moderators of the space may do this."));
        };
    }
}
