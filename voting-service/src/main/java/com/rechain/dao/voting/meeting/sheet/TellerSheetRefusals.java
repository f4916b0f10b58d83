package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.paper.Sheet;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a sheet of paper ballots may be edited, handed over or waived. Each {@code unless}
 * method returns an error, or empty if the step is allowed.
 */
final class TellerSheetRefusals {

    private TellerSheetRefusals() {}

    /** Whether the vote accepts no more ballots, not even on paper. */
    static boolean isFinal(BoxStatus status) {
        return switch (status.state()) {
            case WAITING, OPEN, AWAITING_PAPER -> false;
            case TALLYING, DECRYPTING, CLOSED, HELD, CANCELED -> true;
        };
    }

    static Optional<Problem> unlessEditable(BoxStatus status) {
        return when(
                        isFinal(status),
                        VotingProblem.SHEET_CLOSED,
                        "The vote is counted or canceled, so its sheet cannot change.")
                .or(() ->
                        when(
                                status.state() == BoxState.WAITING,
                                VotingProblem.SHEET_NOT_DUE,
                                "The vote has not opened yet."));
    }

    static Optional<Problem> unlessAwaited(BoxStatus status) {
        return unlessEditable(status)
                .or(() ->
                        when(
                                status.state() == BoxState.OPEN,
                                VotingProblem.SHEET_NOT_DUE,
                                "Members can still vote themselves. Wait until the vote has closed."));
    }

    /**
     * Refuses paper if the online ballots cannot be decrypted. The paper totals are public, so
     * comparing them with a repeated vote would reveal the online ballots.
     */
    static Optional<Problem> unlessDecryptable(boolean tooFewOnline) {
        return when(
                tooFewOnline,
                VotingProblem.SHEET_CLOSED,
                "Too few secret ballots were cast online for a result. Keep the urn shut, count without paper, and vote again on paper.");
    }

    /** The error if one officer alone may not waive the sheet. */
    static Optional<Problem> unlessUnused(boolean hasRowsToCount, boolean hasHadRows) {
        return when(
                        hasRowsToCount,
                        VotingProblem.SHEET_NOT_EMPTY,
                        "Tellers have entered rows. Have them confirmed, or remove them.")
                .or(() ->
                        when(
                                hasHadRows,
                                VotingProblem.SECOND_OFFICER_NEEDED,
                                "This sheet has had rows. To count without paper, hand it over without rows, and let another officer confirm it."));
    }

    static Optional<Problem> unlessCurrentVersion(Sheet sheet, int version) {
        return when(
                        sheet.version() != version,
                        VotingProblem.SHEET_CHANGED,
                        "The sheet was edited meanwhile. Read it again.")
                .map(problem -> problem.and("version", sheet.version()));
    }

    static Optional<Problem> unlessValid(List<FieldError> errors) {
        return errors.stream()
                .findFirst()
                .map(first ->
                        VotingProblem.INVALID_SHEET
                                .with("`" + first.field() + "`: " + first.message())
                                .because(errors));
    }

    static Optional<Problem> when(boolean refused, VotingProblem kind, String detail) {
        return refused ? Optional.of(kind.with(detail)) : Optional.empty();
    }
}
