package com.rechain.dao.voting;

import com.rechain.dao.platform.problem.ProblemType;

/** The errors that only voting-service sends. */
public enum VotingProblem implements ProblemType {
    NOT_ELIGIBLE(403, "You have no vote on this proposal"),
    RESULT_NOT_READY(404, "There is no certified result yet"),
    NO_RESULT(404, "A canceled vote has no result"),
    NO_WEIGHT_LEFT(409, "Everyone who delegated weight to you has voted in person"),
    ALREADY_VOTED(409, "Your ballot on this proposal cannot be changed"),
    WITHDRAWAL_NOT_ALLOWED(409, "The rules of this proposal do not allow withdrawing a ballot"),
    SECRET_VOTE(409, "The ballots of this vote are secret"),
    INVALID_BALLOT(422, "The ballot breaks a rule of its voting system"),
    INVALID_TRUSTEE_MESSAGE(
            422, "A trustee's message does not have its form, or its proof is false"),
    RESULT_SEALED(423, "Hidden until voting closes");

    private final int status;
    private final String title;

    VotingProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return title;
    }
}
