package com.rechain.dao.voting.box.electorate.invitee;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Acceptance;
import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.electorate.invitee.InviteeRows.Invitee;
import com.rechain.dao.voting.box.electorate.store.VoterSpaceRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.logging.Logger;

/**
 * Adds people who have accepted an invitation to the electorates of open votes in which invitees
 * may vote. It calls user-service on demand, so a person can vote immediately after accepting. All
 * methods block and are idempotent.
 */
@ApplicationScoped
public class InviteeService {
    private static final Logger LOG = Logger.getLogger(InviteeService.class);

    private final UserServiceClient users;
    private final ElectorateApi spaces;
    private final BallotBoxes boxes;
    private final Primary primary;
    private final PrimaryFirstReads reads;
    private final Clock clock;

    InviteeService(
            UserServiceClient users,
            @RestClient ElectorateApi spaces,
            BallotBoxes boxes,
            Primary primary,
            PrimaryFirstReads reads,
            Clock clock) {
        this.users = users;
        this.spaces = spaces;
        this.boxes = boxes;
        this.primary = primary;
        this.reads = reads;
        this.clock = clock;
    }

    /** Admits a person who is missing from this box's electorate, to all votes that count them. */
    public InviteeOutcome admit(UUID userId, Box box) {
        return box.rules().inviteesEligible() ? askAndAdmit(userId) : InviteeOutcome.NOT_INVITED;
    }

    /** Admits a person whose memberships the caller has already fetched. */
    public InviteeOutcome admit(UUID userId, List<JoinedSpace> memberships) {
        List<JoinedSpace> accepted =
                memberships.stream().filter(space -> space.invitationId() != null).toList();
        if (accepted.isEmpty()) {
            return InviteeOutcome.NOT_INVITED;
        }
        List<Invitee> invitees =
                reads.read(connection ->
                        InviteeRows.byInvitations(connection, accepted, clock.instant()));
        invitees.stream()
                .filter(invitee -> !invitee.isClaimed())
                .forEach(invitee -> claim(invitee, userId));
        return invitees.isEmpty() ? InviteeOutcome.NOT_INVITED : InviteeOutcome.INVITED;
    }

    /**
     * Adds all who have accepted their invitation to this vote, so that its voter list is complete.
     *
     * @throws RuntimeException if user-service does not answer
     */
    public void admitAll(Box box) {
        if (box.rules().inviteesEligible()) {
            admitAll(box, clock.instant(), Instant.MAX);
        }
    }

    /** Like {@link #admitAll(Box)}, but logs a failure instead of throwing. */
    public void tryToAdmitAll(Box box) {
        tryTo(box, () -> admitAll(box));
    }

    /**
     * Admits invitees who accepted before the vote ended. Call it just before closing: they were
     * eligible, and cannot be admitted afterwards.
     */
    public void admitBeforeClose(Box box) {
        tryTo(
                box,
                () ->
                        primary.call(connection -> BoxRows.status(connection, box.proposalId()))
                                .ifPresent(
                                        status -> admitAll(box, Instant.EPOCH, status.endsAt())));
    }

    private static void tryTo(Box box, Runnable admission) {
        if (!box.rules().inviteesEligible()) {
            return;
        }
        try {
            admission.run();
        } catch (RuntimeException e) {
            RetryLog.failedTo("admit the invitees of " + box.proposalId(), LOG, e);
        }
    }

    private void admitAll(Box box, Instant endsAfter, Instant acceptedBefore) {
        Map<UUID, UUID> unclaimed =
                reads.read(connection ->
                        InviteeRows.unclaimed(connection, box.proposalId(), endsAfter));
        if (unclaimed.isEmpty()) {
            return;
        }
        for (Acceptance accepted : spaces.acceptances(box.spaceId(), box.startsAt().toString())) {
            UUID inviteeId = unclaimed.get(accepted.invitationId());
            Instant at = accepted.acceptedAt();
            if (inviteeId != null && (at == null || at.isBefore(acceptedBefore))) {
                claim(
                        new Invitee(
                                box.proposalId(),
                                box.spaceId(),
                                inviteeId,
                                false,
                                Boolean.TRUE.equals(accepted.readdressed())),
                        accepted.userId());
            }
        }
    }

    /** The invitees whose vote no account has claimed, by id. Empty unless invitees may vote. */
    public List<UnclaimedInvitee> unclaimed(Box box, UUID after, int limit) {
        return box.rules().inviteesEligible()
                ? reads.read(connection ->
                        InviteeRows.unclaimedAfter(connection, box.proposalId(), after, limit))
                : List.of();
    }

    private InviteeOutcome askAndAdmit(UUID userId) {
        return users.spacesOf(userId)
                .map(memberships -> admit(userId, memberships))
                .orElse(InviteeOutcome.UNKNOWN);
    }

    private void claim(Invitee invitee, UUID userId) {
        // The primary key stops a voter from claiming a second vote, but excluded members have no
        // row.
        if (boxes.find(invitee.proposalId())
                .filter(box -> box.kind().excludedMembers().contains(userId))
                .isPresent()) {
            return;
        }
        // Write this row first and separately: it is in another shard, and is harmless alone.
        primary.call(
                connection -> VoterSpaceRows.add(connection, invitee.spaceId(), List.of(userId)));
        primary.transact(connection -> InviteeRows.claim(connection, invitee, userId));
    }
}
