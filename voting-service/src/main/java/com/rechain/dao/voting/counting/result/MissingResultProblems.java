package com.rechain.dao.voting.counting.result;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.access.HiddenTallyCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/** Builds the error that explains why a vote has no certified result. */
@ApplicationScoped
public class MissingResultProblems {
    private final PrimaryFirstReads reads;
    private final Clock clock;

    MissingResultProblems(PrimaryFirstReads reads, Clock clock) {
        this.reads = reads;
        this.clock = clock;
    }

    public Problem why(Box box) {
        return why(box, status(box), clock.instant());
    }

    /** The error for requesting the ballot file of a secret vote; it names the alternative. */
    Problem secretVoteProblem(Box box) {
        return secretVoteProblem(status(box));
    }

    static Problem why(Box box, Optional<BoxStatus> row, Instant now) {
        if (is(row, BoxState.CANCELED)) {
            return VotingProblem.NO_RESULT.with(
                    box.rules().isSecret()
                            ? "The vote was canceled, so its secret ballots are never decrypted. The list of ballots shows who had voted."
                            : "The vote was canceled. Its tally and ballots show how it stood at that time.");
        }
        String why =
                is(row, BoxState.HELD)
                        ? "Voting has closed. The result is being checked before it is certified."
                        : "The result is certified a few seconds after voting ends.";
        return HiddenTallyCheck.refusal(box, row, now, "result")
                .orElseGet(() ->
                        VotingProblem.RESULT_NOT_READY
                                .with(why)
                                .and(
                                        "endsAt",
                                        row.map(BoxStatus::endsAt)
                                                .orElse(box.scheduledEnd())
                                                .toString()));
    }

    static Problem secretVoteProblem(Optional<BoxStatus> row) {
        String instead =
                is(row, BoxState.CANCELED)
                        ? "This one was canceled, so it has no result either."
                        : is(row, BoxState.CLOSED)
                                ? "Its archive proves the result."
                                : "Once it has a result, its archive will prove that.";
        return VotingProblem.SECRET_VOTE.with("No ballot of a secret vote can be read. " + instead);
    }

    private Optional<BoxStatus> status(Box box) {
        return reads.read(connection -> BoxRows.status(connection, box.proposalId()));
    }

    private static boolean is(Optional<BoxStatus> row, BoxState state) {
        return row.filter(found -> found.state() == state).isPresent();
    }
}
