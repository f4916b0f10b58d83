package com.rechain.dao.voting.box;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.VotingProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Optional;

/** Checks whether the choices and scores of a vote are hidden at the moment. */
@ApplicationScoped
public class HiddenTallyCheck {
    private final Boxes boxes;
    private final Clock clock;

    HiddenTallyCheck(Boxes boxes, Clock clock) {
        this.boxes = boxes;
        this.clock = clock;
    }

    /** Why {@code what}, such as "tally", is hidden; empty if it may be shown. */
    public Optional<Problem> refusal(Box box, String what) {
        if (!box.hidesUntilClose()) {
            return Optional.empty();
        }
        Optional<BoxStatus> row = boxes.status(box.proposalId());
        if (box.rules().isSecret()
                && row.filter(found -> found.state() == BoxState.CANCELED).isPresent()) {
            return Optional.of(
                    VotingProblem.RESULT_SEALED.with(
                            "This secret vote was canceled, so its ballots are never decrypted."));
        }
        if (box.rules().isSecret()
                && row.filter(found -> found.state() == BoxState.DECRYPTING).isPresent()) {
            return Optional.of(
                    VotingProblem.RESULT_SEALED.with(
                            "Voting has closed. The %s will be shown once the totals are decrypted."
                                    .formatted(what)));
        }
        if (row.filter(found -> found.state() == BoxState.AWAITING_PAPER).isPresent()) {
            return Optional.of(
                    VotingProblem.RESULT_SEALED.with(
                            "Voting has closed. The %s will be shown once the paper ballots are entered."
                                    .formatted(what)));
        }
        return row.filter(BoxStatus::isUnsealed).isPresent()
                ? Optional.empty()
                : Optional.of(
                        VotingProblem.RESULT_SEALED.with(
                                reason(row.map(found -> found.phaseAt(clock.instant())))
                                        .formatted(what)));
    }

    /**
     * Why the list of ballots is hidden. A secret vote's list shows no choice, so it is never
     * hidden.
     */
    public Optional<Problem> refusalOfBallots(Box box) {
        return box.rules().isSecret() ? Optional.empty() : refusal(box, "list of ballots");
    }

    private static String reason(Optional<Phase> phase) {
        return switch (phase.orElse(Phase.PENDING)) {
            case TALLYING ->
                    "Voting has closed. The %s will be shown in a few seconds, once the result is certified.";
            case HELD ->
                    "Voting has closed. The %s stays hidden while the result is being checked.";
            case PENDING, ACTIVE, CLOSED, CANCELED ->
                    "This proposal hides its %s until voting closes.";
        };
    }
}
