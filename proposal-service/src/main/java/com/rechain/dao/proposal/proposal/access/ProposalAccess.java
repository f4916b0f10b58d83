package com.rechain.dao.proposal.proposal.access;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.space.DirectoryLookup;
import com.rechain.dao.proposal.space.SpaceVisibility;
import com.rechain.dao.proposal.space.directory.SpaceDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may see a proposal. Only its author sees a draft. Only members see the proposals of a
 * private space. If the membership cannot be checked, the user may not see them.
 */
@ApplicationScoped
public class ProposalAccess {
    private final SpaceDirectory spaces;
    private final UserServiceClient users;
    private final Primary primary;
    private final Memberships members;

    ProposalAccess(
            SpaceDirectory spaces, UserServiceClient users, Primary primary, Memberships members) {
        this.members = members;
        this.spaces = spaces;
        this.users = users;
        this.primary = primary;
    }

    /**
     * Whether {@code viewer} (null: anonymous) may see the proposal {@code id}, which is read from
     * the primary.
     */
    public AccessOutcome onPrimary(UUID id, @Nullable UUID viewer) {
        return of(ProposalRows.find(primary, id), viewer);
    }

    /**
     * Runs {@code action} if {@code viewer} may see the proposal on the primary; else 404 or 503.
     */
    public Response whenVisible(
            UUID id, @Nullable UUID viewer, Function<ProposalRow, Response> action) {
        return AccessResponses.whenVisible(onPrimary(id, viewer), id, action);
    }

    /** Whether {@code viewer} may see {@code row}. A missing row looks like a hidden one. */
    public AccessOutcome of(Optional<ProposalRow> row, @Nullable UUID viewer) {
        return row.map(found -> of(found, viewer)).orElseGet(AccessOutcome.Hidden::new);
    }

    /** Whether {@code viewer} may see what is published in the space. */
    public SpaceAccess ofSpace(UUID spaceId, @Nullable UUID viewer) {
        return ofSpaceWith(
                spaceId,
                () -> viewer == null ? new Membership.NotMember() : members.exact(spaceId, viewer));
    }

    /** Like {@link #ofSpace}, but the membership must be unbroken since {@code since}. */
    public SpaceAccess ofSpaceSince(UUID spaceId, UUID userId, Instant since) {
        return ofSpaceWith(spaceId, () -> users.membershipSince(spaceId, userId, since));
    }

    private SpaceAccess ofSpaceWith(UUID spaceId, Supplier<Membership> membership) {
        return switch (spaces.find(spaceId)) {
            case DirectoryLookup.Known(var space)
                    when space.visibility() != SpaceVisibility.PRIVATE ->
                    SpaceAccess.OPEN;
            case DirectoryLookup.Known _ -> ofMember(membership.get());
            case DirectoryLookup.NoSuchSpace _ -> SpaceAccess.HIDDEN;
            case DirectoryLookup.Unknown _ -> SpaceAccess.UNKNOWN;
        };
    }

    private AccessOutcome of(ProposalRow row, @Nullable UUID viewer) {
        if (row.isDraft()) {
            return row.isWrittenBy(viewer)
                    ? new AccessOutcome.Visible(row)
                    : new AccessOutcome.Hidden();
        }
        return switch (ofSpace(row.spaceId(), viewer)) {
            case OPEN, MEMBERS -> new AccessOutcome.Visible(row);
            case HIDDEN -> new AccessOutcome.Hidden();
            case UNKNOWN -> new AccessOutcome.Unknown();
        };
    }

    private static SpaceAccess ofMember(Membership membership) {
        return switch (membership) {
            case Membership.Member _ -> SpaceAccess.MEMBERS;
            case Membership.NotMember _ -> SpaceAccess.HIDDEN;
            case Membership.Unknown _ -> SpaceAccess.UNKNOWN;
        };
    }
}
