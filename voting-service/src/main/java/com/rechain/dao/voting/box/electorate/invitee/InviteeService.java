package com.rechain.dao.voting.box.electorate.invitee;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Acceptance;
import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.Boxes;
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
 * Admits people who have accepted an invitation to the open votes that count them. It asks
 * user-service when the answer is needed, so a person can vote with the next request after
 * accepting. All methods block, and can be repeated.
 */
@ApplicationScoped
public class InviteeService {
    private static final Logger LOG = Logger.getLogger(InviteeService.class);

    private final UserServiceClient users;
    private final ElectorateApi spaces;
    private final Boxes boxes;
    private final Primary primary;
    private final PrimaryFirstReads reads;
    private final Clock clock;

    InviteeService(
            UserServiceClient users,
            @RestClient ElectorateApi spaces,
            Boxes boxes,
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

    /** Admits a person who was not found in the electorate of {@code box} to all votes. */
    public InviteeOutcome admit(UUID userId, Box box) {
        return box.rules().inviteesEligible() ? askAndAdmit(userId) : InviteeOutcome.NOT_INVITED;
    }

    /** Admits a person whose spaces are known. */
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
     * Admits all invitees who have accepted to one vote, so that a list of its voters is complete.
     *
     * @throws RuntimeException if user-service does not answer
     */
    public void admitAll(Box box) {
        if (box.rules().inviteesEligible()) {
            admitAll(box, clock.instant(), Instant.MAX);
        }
    }

    /** Like {@link #admitAll(Box)}, for work that goes on without user-service. */
    public void tryToAdmitAll(Box box) {
        tryTo(box, () -> admitAll(box));
    }

    /**
     * Admits those who have accepted before the end of a vote that is about to be closed. They
     * could have voted, and later no one can be admitted.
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

    /** The invitees without an account, sorted by id. Reads nothing unless the rules count them. */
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
        // An excluded member has no entry whose key would refuse the claim.
        if (boxes.find(invitee.proposalId())
                .filter(box -> box.kind().excludedMembers().contains(userId))
                .isPresent()) {
            return;
        }
        // This row is written first and by itself: it is in another shard, and does no harm without
        // an entry.
        primary.call(
                connection -> VoterSpaceRows.add(connection, invitee.spaceId(), List.of(userId)));
        primary.transact(connection -> InviteeRows.claim(connection, invitee, userId));
    }
}
