package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.proposal.api.RequiredSpace;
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
        return permissions
                .admit(spaceId, userId, SpaceRole.MEMBER)
                .whenAdmitted(role -> role.moderates() ? action.apply(role) : forbidden());
    }

    private static Response forbidden() {
        return ProblemResponses.of(
                PlatformProblem.FORBIDDEN.with("Only moderators of the space may do this."));
    }
}
