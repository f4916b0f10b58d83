package com.rechain.dao.proposal.space.permission;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.space.DirectoryLookup;
import com.rechain.dao.proposal.space.SpaceReference;
import com.rechain.dao.proposal.space.SpaceVisibility;
import com.rechain.dao.proposal.space.directory.SpaceDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/** Decides who may act in a space. If the membership cannot be checked, the user may not act. */
@ApplicationScoped
public class SpacePermissions {

    private final SpaceDirectory spaces;
    private final Memberships members;

    SpacePermissions(SpaceDirectory spaces, Memberships members) {
        this.members = members;
        this.spaces = spaces;
    }

    /**
     * Admits members whose role is at least {@code minRole}. After an admission, the space is
     * guaranteed to be stored in this service.
     */
    public PermissionOutcome admit(UUID spaceId, UUID userId, SpaceRole minRole) {
        return admit(spaceId, members.exact(spaceId, userId), minRole);
    }

    /** Checks the role of a {@code membership} that was already looked up. */
    public PermissionOutcome admit(UUID spaceId, Membership membership, SpaceRole minRole) {
        return switch (membership) {
            case Membership.Member(SpaceRole role) when role.isAtLeast(minRole) ->
                    admitIfKnown(spaceId, role);
            case Membership.Member _ ->
                    refuse(
                            PlatformProblem.FORBIDDEN.with(
                                    "For this, you need the role "
                                            + minRole
                                            + " or higher in the space."));
            case Membership.NotMember _ -> refuseNonMember(spaceId);
            case Membership.Unknown _ -> refuse(ProposalProblem.membershipUnknown());
        };
    }

    /**
     * Admits members as {@link #admit(UUID, UUID, SpaceRole)} does, but only if the space is open.
     * For everything that adds to the space.
     */
    public PermissionOutcome admitToOpen(UUID spaceId, UUID userId, SpaceRole minRole) {
        PermissionOutcome admission = admit(spaceId, userId, minRole);
        return admission instanceof PermissionOutcome.Admitted
                ? refusalIfClosed(spaceId).map(SpacePermissions::refuse).orElse(admission)
                : admission;
    }

    public boolean moderates(UUID spaceId, UUID userId) {
        return admit(spaceId, userId, SpaceRole.MEMBER)
                        instanceof PermissionOutcome.Admitted(SpaceRole role)
                && role.moderates();
    }

    /** The problem if operators of the platform have closed the space. */
    public Optional<Problem> refusalIfClosed(UUID spaceId) {
        return spaces.find(spaceId) instanceof DirectoryLookup.Known(SpaceReference space)
                ? Optional.ofNullable(space.closedReason()).map(ProposalProblem::spaceClosed)
                : Optional.empty();
    }

    private PermissionOutcome admitIfKnown(UUID spaceId, SpaceRole role) {
        return switch (spaces.find(spaceId)) {
            case DirectoryLookup.Known _ -> new PermissionOutcome.Admitted(role);
            case DirectoryLookup.NoSuchSpace _ -> refuse(noSuchSpace(spaceId));
            case DirectoryLookup.Unknown _ -> refuse(ProposalProblem.membershipUnknown());
        };
    }

    private PermissionOutcome refuseNonMember(UUID spaceId) {
        return switch (spaces.find(spaceId)) {
            case DirectoryLookup.Known(SpaceReference space)
                    when space.visibility() != SpaceVisibility.PRIVATE ->
                    refuse(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only members of the space may do this."));
            // Users who are not members must not learn that a private space exists.
            case DirectoryLookup.Known _, DirectoryLookup.NoSuchSpace _ ->
                    refuse(noSuchSpace(spaceId));
            case DirectoryLookup.Unknown _ -> refuse(ProposalProblem.membershipUnknown());
        };
    }

    private static PermissionOutcome refuse(Problem problem) {
        return new PermissionOutcome.Refused(problem);
    }

    private static Problem noSuchSpace(UUID spaceId) {
        return PlatformProblem.NOT_FOUND.with(
                "There is no space " + spaceId + ", or you may not see it.");
    }
}
