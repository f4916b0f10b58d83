package com.rechain.dao.media.storage.space;

import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.OperatorLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Authorizes uploads and removals in a space. Asks user-service on every request. */
@ApplicationScoped
public class SpaceAccess {
    private final UserServiceClient users;
    private final KnownSpaceRows spaces;

    SpaceAccess(UserServiceClient users, KnownSpaceRows spaces) {
        this.users = users;
        this.spaces = spaces;
    }

    /** Why {@code userId} may not add files to the space; empty if they may. */
    public Optional<Problem> checkUpload(UUID userId, UUID spaceId) {
        return switch (users.membership(spaceId, userId)) {
            case Membership.Member _ -> refuseIfClosed(spaceId);
            case Membership.NotMember _ ->
                    Optional.of(
                            nonMemberProblem(spaceId, "Only members of the space may add files."));
            case Membership.Unknown _ -> Optional.of(MediaProblem.membershipUnknown());
        };
    }

    /**
     * Why {@code caller} may not remove other users' files; empty for a moderator of the space or
     * an operator of the platform. API tokens never count as operators.
     *
     * @param spaceId null for a profile picture
     */
    public Optional<Problem> checkModeration(Caller caller, @Nullable UUID spaceId) {
        Membership membership =
                spaceId == null
                        ? new Membership.NotMember()
                        : users.membership(spaceId, caller.userId());
        if (membership instanceof Membership.Member member && member.role().moderates()) {
            return Optional.empty();
        }
        OperatorLookup operator =
                caller.isProgram() ? OperatorLookup.NO_OPERATOR : users.operator(caller.userId());
        return switch (operator) {
            case OPERATOR -> Optional.empty();
            case UNKNOWN -> Optional.of(MediaProblem.membershipUnknown());
            case NO_OPERATOR -> Optional.of(noModerator(membership, spaceId));
        };
    }

    private static Problem forbidden(String detail) {
        return PlatformProblem.FORBIDDEN.with(detail);
    }

    private Problem noModerator(Membership membership, @Nullable UUID spaceId) {
        String detail = "Only moderators may remove files of others.";
        if (spaceId == null || membership instanceof Membership.Member) {
            return forbidden(detail);
        }
        return membership instanceof Membership.Unknown
                ? MediaProblem.membershipUnknown()
                : nonMemberProblem(spaceId, detail);
    }

    private Problem nonMemberProblem(UUID spaceId, String detail) {
        return switch (fetchAndStore(spaceId)) {
            case SpaceLookup.Known space when Visibility.of(space.visibility()).isOpen() ->
                    forbidden(detail);
            // Users who are not members must not learn that a private space exists.
            case SpaceLookup.Known _, SpaceLookup.NoSuchSpace _ ->
                    PlatformProblem.NOT_FOUND.with(
                            "There is no such space or file, or you may not see it.");
            case SpaceLookup.Unknown _ -> MediaProblem.membershipUnknown();
        };
    }

    /** The problem if the space is closed. Fetches and stores the space if it is unknown. */
    private Optional<Problem> refuseIfClosed(UUID spaceId) {
        Optional<KnownSpace> stored = spaces.find(spaceId);
        if (stored.isPresent()) {
            return refuseIfClosed(stored.get().closed());
        }
        return switch (fetchAndStore(spaceId)) {
            case SpaceLookup.Known space -> refuseIfClosed(space.isClosed());
            case SpaceLookup.NoSuchSpace _, SpaceLookup.Unknown _ ->
                    Optional.of(MediaProblem.membershipUnknown());
        };
    }

    private static Optional<Problem> refuseIfClosed(boolean closed) {
        return closed
                ? Optional.of(
                        MediaProblem.SPACE_CLOSED.with(
                                "An operator of the platform has closed this space. It gets no new files."))
                : Optional.empty();
    }

    private SpaceLookup fetchAndStore(UUID spaceId) {
        SpaceLookup found = users.space(spaceId);
        if (found instanceof SpaceLookup.Known space) {
            spaces.store(
                    KnownSpace.of(
                            space.id(),
                            space.visibility(),
                            space.isClosed(),
                            space.logo(),
                            space.cover()),
                    // Not now(), or a concurrent change would look older and be ignored.
                    Objects.requireNonNullElse(space.updatedAt(), Instant.EPOCH));
        }
        return found;
    }
}
