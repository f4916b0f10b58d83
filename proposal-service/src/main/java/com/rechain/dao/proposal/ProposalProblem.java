package com.rechain.dao.proposal;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemType;
import java.time.Duration;

/** The errors that only this service responds with. Their codes are part of the API contract. */
public enum ProposalProblem implements ProblemType {
    SCHEDULE_PASSED(409, "The voting window of the proposal is no longer possible"),
    TEXT_UNFIT(409, "A text of the draft breaks a rule and must be edited first"),
    PROPOSAL_THRESHOLD(403, "The author has too little voting weight to propose in this space"),
    TOO_MANY_PROPOSALS(409, "The author has reached the space's limit of proposals"),
    TOO_HEAVY_FOR_SECRET(409, "The weights of the space are too large for a secret vote"),
    WEIGHTS_DO_NOT_FIT(409, "The decimals of the space cannot hold an amount of the draft"),
    TOKEN_NOT_READY(409, "The holders of the space's token cannot vote on the proposal now"),
    TOKEN_RULES_UNFIT(409, "The rules of the proposal do not fit the token of the space"),
    TOKEN_SPACE(409, "This is not possible in a space whose weights come from a token"),
    ACTION_UNFIT(409, "An action of the proposal cannot be carried out"),
    OWN_PROPOSAL(403, "Authors cannot sign their own proposals"),
    DEFAULT_RULES_UNFIT(
            409, "The space's default rules do not work with the voting system of the proposal"),
    PREDECESSOR_UNKNOWN(409, "The predecessor is not a published proposal of this space"),
    EXECUTION_UNDER_WAY(409, "An action of the proposal is being carried out"),
    ACTION_NOT_OPEN(409, "The action cannot be marked as done"),
    SPACE_CLOSED(409, "The space is closed"),
    SPACE_LIMIT_REACHED(409, "The space has reached one of its limits"),
    DISCUSSION_CLOSED(409, "The discussion of the proposal is closed"),
    MUTED(403, "You may not comment in this space for a time"),
    MEETING_STATE(409, "The state of the meeting does not allow this"),
    MEETING_FULL(409, "The meeting has reached one of its limits"),
    TEXT_CHANGED(409, "The text has changed since you read it"),
    AMENDMENT_UNDECIDED(409, "An amendment must be decided first"),
    AMENDMENT_DECIDED(409, "The amendment is no longer open"),
    TOO_MANY_AMENDMENTS(409, "You have reached the limit of amendments"),
    ITEM_VOTED(409, "The item has been put to the vote"),
    VOTE_UNDECIDED(409, "A vote of the meeting has no result yet"),
    NO_SECOND_ROUND(409, "The result does not call for a second round"),
    MEMBERSHIP_UNKNOWN(503, "Your membership cannot be checked at the moment");

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final int status;
    private final String title;

    ProposalProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The problem of a request that depends on a membership while user-service is unreachable. */
    public static Problem membershipUnknown() {
        return MEMBERSHIP_UNKNOWN
                .with(
                        "Your membership in the space cannot be checked at the moment. Nothing was changed. Try again soon.")
                .retryAfter(RETRY_AFTER);
    }

    /** The problem of a request that a closed space refuses. */
    public static Problem spaceClosed(String reason) {
        return SPACE_CLOSED
                .with("An operator of the platform has closed this space: " + reason)
                .and("reason", reason);
    }

    /** The problem of a request that has to wait until the running action has ended. */
    public static Problem executionUnderWay() {
        return EXECUTION_UNDER_WAY
                .with(
                        "An action of the proposal is being carried out. Try again when it has ended.")
                .retryAfter(RETRY_AFTER);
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
