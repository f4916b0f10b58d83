package com.rechain.dao.voting.box.access;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/** Checks whether the choices and scores of a vote are hidden at the moment. */
@ApplicationScoped
public class HiddenTallyCheck {
    private final BallotBoxes boxes;
    private final Clock clock;

    HiddenTallyCheck(BallotBoxes boxes, Clock clock) {
        this.boxes = boxes;
        this.clock = clock;
    }

    /** The error if {@code hiddenPart}, such as "tally", is hidden; empty if it may be shown. */
    public Optional<Problem> refusal(Box box, String hiddenPart) {
        return box.hidesUntilClose()
                ? refusal(box, boxes.status(box.proposalId()), clock.instant(), hiddenPart)
                : Optional.empty();
    }

    /**
     * Like the method above, with the status in {@code row}: empty if the box is not stored yet.
     */
    public static Optional<Problem> refusal(
            Box box, Optional<BoxStatus> row, Instant now, String hiddenPart) {
        if (!box.hidesUntilClose()) {
            return Optional.empty();
        }
        if (box.rules().isSecret()
                && row.filter(found -> found.state() == BoxState.CANCELED).isPresent()) {
            return Optional.of(
                    VotingProblem.RESULT_SEALED.with(
                            "This secret vote was canceled, so its ballots are never decrypted."));
        }
        return row.filter(BoxStatus::isUnsealed).isPresent()
                ? Optional.empty()
                : Optional.of(
                        VotingProblem.RESULT_SEALED.with(
                                reason(box, row, now).formatted(hiddenPart)));
    }

    /**
     * The error if the ballot list is hidden. A secret vote's list has no choices, so it is shown.
     */
    public Optional<Problem> refusalOfBallots(Box box) {
        return box.rules().isSecret() ? Optional.empty() : refusal(box, "list of ballots");
    }

    private static String reason(Box box, Optional<BoxStatus> row, Instant now) {
        String when = whenCounted(box, row.map(BoxStatus::state).orElse(BoxState.WAITING));
        return switch (row.map(found -> found.phaseAt(now)).orElse(Phase.PENDING)) {
            case TALLYING -> "Voting has closed. The %s will be shown " + when + ".";
            case HELD ->
                    "Voting has closed. The %s stays hidden while the result is being checked.";
            case PENDING, ACTIVE, CLOSED, CANCELED ->
                    "This proposal hides its %s until voting closes. It will then be shown "
                            + when
                            + ".";
        };
    }

    /** Tellers and trustees can take days, so "in a few seconds" is only for votes without them. */
    private static String whenCounted(Box box, BoxState state) {
        boolean mayAwaitPaper =
                box.rules().allowsPaper()
                        && state != BoxState.TALLYING
                        && state != BoxState.DECRYPTING;
        if (box.rules().isSecret()) {
            return mayAwaitPaper
                    ? "once the paper ballots are entered and the totals are decrypted"
                    : "once the totals are decrypted";
        }
        return mayAwaitPaper
                ? "once the paper ballots are entered"
                : "in a few seconds, once the result is certified";
    }
}
