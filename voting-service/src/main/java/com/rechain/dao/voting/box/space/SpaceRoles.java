package com.rechain.dao.voting.box.space;

import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.voting.VotingProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/** Checks a caller's role in a space. Calls user-service each time. */
@ApplicationScoped
public class SpaceRoles {
    private final UserServiceClient users;

    SpaceRoles(UserServiceClient users) {
        this.users = users;
    }

    /**
     * The error to return; empty if the user has this role or a higher one.
     *
     * @param forbidden the error detail for a member with a lower role
     */
    public Optional<Problem> checkRole(
            UUID spaceId, UUID userId, SpaceRole minRole, String forbidden) {
        return switch (users.membership(spaceId, userId)) {
            case Membership.Member(SpaceRole role) ->
                    role.isAtLeast(minRole)
                            ? Optional.empty()
                            : Optional.of(PlatformProblem.FORBIDDEN.with(forbidden));
            case Membership.NotMember _ ->
                    Optional.of(
                            PlatformProblem.NOT_FOUND.with(
                                    "There is no such space, or you are no member of it."));
            case Membership.Unknown _ -> Optional.of(membershipUnavailable());
        };
    }

    /** Like {@link #checkRole}, but throws the error. */
    public void requireRole(UUID spaceId, UUID userId, SpaceRole minRole, String forbidden) {
        Optional<Problem> refusal = checkRole(spaceId, userId, minRole, forbidden);
        if (refusal.isPresent()) {
            throw new ProblemException(refusal.get());
        }
    }

    public static Problem membershipUnavailable() {
        return VotingProblem.unavailable("Memberships cannot be checked at the moment. Try again.");
    }
}
