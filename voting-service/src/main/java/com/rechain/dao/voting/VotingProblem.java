package com.rechain.dao.voting;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemType;
import java.time.Duration;

/** The errors of voting-service. Errors about an agenda come from proposal-service. */
public enum VotingProblem implements ProblemType {
    NOT_ELIGIBLE(403, "You have no vote on this proposal"),
    SIGNATURE_REQUIRED(403, "This vote takes only ballots that a wallet has signed"),
    INVALID_SIGNATURE(403, "The voter's wallet has not signed this ballot"),
    WRONG_REVISION(409, "The ballot is signed with the wrong revision"),
    // Not 503: the gateway would treat that as overload and reject other ballots.
    CHAIN_UNAVAILABLE(424, "The signature cannot be checked on the chain at the moment"),
    RESULT_NOT_READY(404, "There is no certified result yet"),
    NO_RESULT(404, "A canceled vote has no result"),
    NO_WEIGHT_LEFT(409, "Everyone who delegated weight to you has voted in person"),
    ALREADY_VOTED(409, "Your ballot on this proposal cannot be changed"),
    WITHDRAWAL_NOT_ALLOWED(409, "The rules of this proposal do not allow withdrawing a ballot"),
    SECRET_VOTE(409, "The ballots of this vote are secret"),
    SHEET_CHANGED(409, "The sheet has changed since you read it"),
    SHEET_NOT_DUE(409, "The vote does not wait for its sheet yet"),
    SHEET_CLOSED(409, "The vote takes no paper"),
    SHEET_NOT_HANDED_OVER(409, "The sheet has not been handed over"),
    SHEET_NOT_EMPTY(409, "A sheet with rows cannot be waived"),
    INVALID_SHEET(422, "The sheet does not fit the vote"),
    NOT_PRESENT(403, "You are not checked in at the meeting"),
    SECOND_OFFICER_NEEDED(403, "Another officer must confirm this"),
    JOIN_CLOSED(409, "You cannot check yourself in now"),
    JOURNAL_FULL(409, "The journal of the meeting takes no more entries"),
    PROXY_LIMIT(409, "The holder cannot take another proxy"),
    PROXY_CHAIN(409, "The holder has given their own proxy"),
    PROXY_CHANGED(409, "The proxy no longer waits for a confirmation"),
    VOTE_OPEN(409, "Another vote of the meeting is open"),
    MEETING_STATE(409, "The state of the meeting does not allow this"),
    MEETING_FULL(409, "The meeting has reached one of its limits"),
    TEXT_CHANGED(409, "The text has changed since you read it"),
    AMENDMENT_UNDECIDED(409, "An amendment must be decided first"),
    AMENDMENT_DECIDED(409, "The amendment is no longer open"),
    ITEM_VOTED(409, "The item has been put to the vote"),
    VOTE_UNDECIDED(409, "A vote of the meeting has no result yet"),
    NO_SECOND_ROUND(409, "The result does not call for a second round"),
    SPACE_CLOSED(409, "The space is closed"),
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

    /** The error {@code unavailable}, which asks the client to retry in a second. */
    public static Problem unavailable(String detail) {
        return PlatformProblem.UNAVAILABLE.with(detail).retryAfter(Duration.ofSeconds(1));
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
