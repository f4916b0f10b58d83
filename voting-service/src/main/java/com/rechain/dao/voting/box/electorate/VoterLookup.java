package com.rechain.dao.voting.box.electorate;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/**
 * Looks up a voter's weight and delegations for display. An invitee who has just joined the space
 * is first added to the electorate.
 */
@ApplicationScoped
public class VoterLookup {
    private final BallotBoxes boxes;
    private final ElectorateReads electorates;
    private final InviteeService invitees;

    VoterLookup(BallotBoxes boxes, ElectorateReads electorates, InviteeService invitees) {
        this.boxes = boxes;
        this.electorates = electorates;
        this.invitees = invitees;
    }

    /** A voter that was found. Show {@code hasBallot} only to that voter. */
    public record FoundVoter(VoterView view, boolean hasBallot) {}

    /**
     * The voter; empty if the person is not in the electorate.
     *
     * @throws ProblemException {@code unavailable} if that depends on user-service, which does not
     *     answer
     */
    public Optional<FoundVoter> find(Box box, UUID userId, boolean isCaller) {
        return electorates
                .entry(box.proposalId(), userId)
                .or(() -> isCaller ? admitAndFind(box, userId) : admitAllAndFind(box, userId))
                .map(entry -> {
                    VoterView view = electorates.explain(box, entry);
                    return new FoundVoter(
                            boxes.isSealed(box) ? view.sealed() : view, entry.hasBallot());
                });
    }

    /**
     * Admits all invitees who have joined, then repeats the lookup. Calls user-service only while
     * some invitees have no account.
     */
    private Optional<ElectorateRows.Entry> admitAllAndFind(Box box, UUID userId) {
        if (!box.rules().inviteesEligible()) {
            return Optional.empty();
        }
        invitees.tryToAdmitAll(box);
        return electorates.entry(box.proposalId(), userId);
    }

    private Optional<ElectorateRows.Entry> admitAndFind(Box box, UUID userId) {
        return switch (invitees.admit(userId, box)) {
            case INVITED -> electorates.entry(box.proposalId(), userId);
            case NOT_INVITED -> Optional.empty();
            case UNKNOWN ->
                    throw new ProblemException(
                            VotingProblem.unavailable(
                                    "Your invitations cannot be looked up at the moment. Try again."));
        };
    }
}
