package com.rechain.dao.proposal.proposal;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.content.Runoff;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Timeline;
import com.rechain.dao.proposal.proposal.state.Timelock;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A proposal to the members of one space: the stored entity. Each method that changes it is one
 * step in its life, such as {@link #publish} or {@link #cancel}. Before calling one, lock the row
 * and check that the step is allowed.
 */
@Entity
@Table(name = "proposal")
public class Proposal extends PreparedProposal {
    @Enumerated(EnumType.STRING)
    private @Nullable ProposalOutcome outcome;

    @Column(name = "electorate_ready_at")
    private @Nullable Instant electorateReadyAt;

    @Column(name = "started_at")
    private @Nullable Instant startedAt;

    @Embedded
    @AttributeOverride(name = "at", column = @Column(name = "canceled_at"))
    @AttributeOverride(name = "by", column = @Column(name = "canceled_by"))
    @AttributeOverride(name = "reason", column = @Column(name = "cancel_reason"))
    private @Nullable Cancellation cancellation;

    @Column(name = "concluded_at")
    private @Nullable Instant concludedAt;

    @Embedded private @Nullable Timelock timelock;

    @Embedded private @Nullable ExecutionLease lease;

    @Column(name = "executed_at")
    private @Nullable Instant executedAt;

    @Embedded
    @AttributeOverride(name = "at", column = @Column(name = "vetoed_at"))
    @AttributeOverride(name = "by", column = @Column(name = "vetoed_by"))
    @AttributeOverride(name = "reason", column = @Column(name = "veto_reason"))
    private @Nullable Cancellation veto;

    @Column(name = "runoff_of", updatable = false)
    private @Nullable UUID runoffOf;

    @Column(name = "runoff_proposal_id")
    private @Nullable UUID runoffProposalId;

    @Embedded private @Nullable MovedEnd movedEnd;

    /** The withdrawn candidates, in the stored format of {@link Withdrawals}. */
    private @Nullable String withdrawn;

    /** The proposal's part in a meeting, as JSON (see {@link MeetingColumn}); may be null. */
    @Column(updatable = false)
    private @Nullable String meeting;

    /** For Hibernate only. */
    protected Proposal() {}

    private Proposal(Identity identity, Wording wording, Instant now) {
        super(identity, wording, now);
    }

    /** The facts about a proposal that never change. */
    public record Identity(UUID id, UUID spaceId, long number, UUID authorId) {

        /** The author id of votes in practice meetings. List indexes include it, to skip them. */
        public static final UUID REHEARSAL = new UUID(0, 0);

        /** Uses a very high number, so that the space's own numbering gets no gap. */
        public static Identity ofRehearsal(UUID id, UUID spaceId) {
            return new Identity(
                    id,
                    spaceId,
                    (1L << 52) | (id.getLeastSignificantBits() & ((1L << 52) - 1)),
                    REHEARSAL);
        }
    }

    /** A new draft, at version 0. */
    public static Proposal draft(Identity identity, Wording wording, Instant now) {
        return new Proposal(identity, wording, now);
    }

    /** The draft of a vote of a meeting. It must be published in the same transaction. */
    public static Proposal ofMeeting(
            Identity identity, Wording wording, MeetingPart part, Instant now) {
        Proposal vote = new Proposal(identity, wording, now);
        vote.meeting = MeetingColumn.stored(part);
        return vote;
    }

    /** Creates the draft of this proposal's runoff, and links the two. */
    public Proposal createRunoff(UUID runoffId, long runoffNumber, Runoff second, Instant now) {
        if (outcome != ProposalOutcome.SUCCEEDED) {
            require(ProposalStatus.CONCLUDED);
        }
        Instant start = Objects.requireNonNull(wording().startsAt());
        Duration period = Duration.between(start, scheduledEnd());
        Proposal runoff =
                new Proposal(
                        new Identity(runoffId, spaceId(), runoffNumber, authorId()),
                        second.wording(wording(), period, now),
                        now);
        runoff.runoffOf = id();
        runoff.setScale(scale());
        runoffProposalId = runoffId;
        touch(now);
        return runoff;
    }

    /** Records that the electorate is frozen since {@code readyAt}, so that the vote can open. */
    public void markElectorateReady(Instant readyAt, Instant now) {
        require(ProposalStatus.PUBLISHED);
        electorateReadyAt = readyAt;
        touch(now);
    }

    /** Records that the start was announced. */
    public void start(Instant opensAt, Instant now) {
        require(ProposalStatus.PUBLISHED);
        startedAt = opensAt;
        touch(now);
    }

    /** Records that the result is held (not certified) until people have checked it. */
    public void hold(Instant now) {
        require(ProposalStatus.PUBLISHED);
        outcome = ProposalOutcome.HELD;
        touch(now);
    }

    public void withdraw(int choice, Instant now) {
        withdrawn = withdrawals().with(choice).stored();
        touch(now);
    }

    /** Moves the end of the vote. The published end is kept too. */
    public void moveEnd(Instant end, Instant decidedAt, Instant now) {
        require(ProposalStatus.PUBLISHED);
        movedEnd = new MovedEnd(scheduledEnd(), decidedAt);
        reschedule(wording().startsAt(), end);
        touch(now);
    }

    private Instant scheduledEnd() {
        return movedEnd == null ? wording().endsAt() : movedEnd.scheduledEndsAt();
    }

    /**
     * Records the certified outcome. If the proposal succeeded and has actions, its timelock
     * begins.
     */
    public void conclude(ProposalOutcome certified, Instant certifiedAt, Instant now) {
        require(ProposalStatus.PUBLISHED);
        setStatus(ProposalStatus.CONCLUDED);
        outcome = certified;
        FrozenSettings settings = terms();
        if (certified == ProposalOutcome.SUCCEEDED && !plan().isEmpty() && settings != null) {
            setStatus(ProposalStatus.TIMELOCKED);
            timelock = settings.timelockFrom(certifiedAt);
            lease = new ExecutionLease(timelock.eta(), null);
        }
        concludedAt = certifiedAt;
        touch(now);
    }

    /** Cancels the proposal. Ballots that were cast are kept. */
    public void cancel(UUID by, String reason, Instant now) {
        if (status() != ProposalStatus.SIGNING && !status().isPendingExecution()) {
            require(ProposalStatus.PUBLISHED);
            outcome = null;
        }
        setStatus(ProposalStatus.CANCELED);
        cancellation = new Cancellation(now, by, reason);
        checkAgainAt(null, now);
    }

    /** Vetoes the actions of a proposal that has succeeded. */
    public void veto(UUID by, String reason, Instant now) {
        require(ProposalStatus.TIMELOCKED);
        setStatus(ProposalStatus.VETOED);
        veto = new Cancellation(now, by, reason);
        checkAgainAt(null, now);
    }

    /** Leases the execution of the actions to the caller until {@code until}. */
    public void lease(Instant until, Instant now) {
        requirePending();
        lease = new ExecutionLease(until, until);
        touch(now);
    }

    /** Ends the lease. The scheduler checks the proposal again at {@code next}; null for never. */
    public void checkAgainAt(@Nullable Instant next, Instant now) {
        lease = new ExecutionLease(next, null);
        touch(now);
    }

    /** Records that an action failed. It is retried only when an admin asks for it. */
    public void markActionFailed(Instant now) {
        requirePending();
        setStatus(ProposalStatus.FALTERED);
        checkAgainAt(Objects.requireNonNull(timelock).expiresAt(), now);
    }

    /** Records that the last action is done. */
    public void markExecuted(Instant now) {
        requirePending();
        setStatus(ProposalStatus.EXECUTED);
        executedAt = now;
        checkAgainAt(null, now);
    }

    private void requirePending() {
        if (!status().isPendingExecution()) {
            require(ProposalStatus.TIMELOCKED);
        }
    }

    /** The fields that decide the state. */
    public Timeline timeline() {
        return new Timeline(
                status(),
                outcome,
                wording().startsAt(),
                wording().endsAt(),
                electorateReadyAt,
                timelock);
    }

    public ProposalState stateAt(Instant now) {
        return ProposalState.at(timeline(), now);
    }

    public ProposalTimestamps timestamps() {
        return timestamps(startedAt, cancellation, concludedAt);
    }

    /** The progress of its signatures and its actions. */
    public SigningAndExecution signingAndExecution() {
        return signingAndExecution(executedAt, veto);
    }

    public ExecutionLease lease() {
        return lease == null ? ExecutionLease.NONE : lease;
    }

    public @Nullable Timelock timelock() {
        return timelock;
    }

    public @Nullable MovedEnd movedEnd() {
        return movedEnd;
    }

    /** The proposals that it is linked to by a runoff. */
    public RunoffLinks links() {
        return new RunoffLinks(runoffOf, runoffProposalId);
    }

    public Withdrawals withdrawals() {
        return Withdrawals.parse(withdrawn);
    }

    /** Whether it is a vote of a rehearsal (a practice meeting). */
    public boolean isRehearsed() {
        return authorId().equals(Identity.REHEARSAL);
    }

    public @Nullable MeetingPart meeting() {
        return MeetingColumn.parse(meeting);
    }
}
