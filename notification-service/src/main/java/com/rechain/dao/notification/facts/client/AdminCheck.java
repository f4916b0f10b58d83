package com.rechain.dao.notification.facts.client;

import com.rechain.dao.notification.NotificationProblem;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.problem.Problem;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Asks user-service whether a user is an admin or owner of a space. */
@ApplicationScoped
public class AdminCheck {
    private final UserServiceClient users;

    AdminCheck(UserServiceClient users) {
        this.users = users;
    }

    /**
     * Returns the error for a user who is not an admin of the space; empty for an admin.
     *
     * @param forbidden the error for callers who can see the space
     * @param notFound the error for callers who must not learn that the space exists
     */
    public Optional<Problem> refusal(
            UUID spaceId, UUID userId, Problem forbidden, Problem notFound) {
        return refusal(spaceId, userId, SpaceRole::isOwnerOrAdmin, forbidden, notFound);
    }

    /** Returns the error for a user whose role is not {@code allowed}; otherwise empty. */
    public Optional<Problem> refusal(
            UUID spaceId,
            UUID userId,
            Predicate<SpaceRole> allowed,
            Problem forbidden,
            Problem notFound) {
        return switch (users.membership(spaceId, userId)) {
            case Membership.Member member when allowed.test(member.role()) -> Optional.empty();
            case Membership.Member _ -> Optional.of(forbidden);
            case Membership.NotMember _ ->
                    Optional.of(nonMemberProblem(spaceId, forbidden, notFound));
            case Membership.Unknown _ -> Optional.of(NotificationProblem.membershipUnknown());
        };
    }

    private Problem nonMemberProblem(UUID spaceId, Problem forbidden, Problem notFound) {
        return switch (users.space(spaceId)) {
            case SpaceLookup.Known known when !known.visibility().equals("PRIVATE") -> forbidden;
            case SpaceLookup.Known _, SpaceLookup.NoSuchSpace _ -> notFound;
            case SpaceLookup.Unknown _ -> NotificationProblem.membershipUnknown();
        };
    }
}
