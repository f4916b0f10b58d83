package com.rechain.dao.voting.counting.result;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.HiddenTallyCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Says why a vote has no certified result. */
@ApplicationScoped
public class MissingResultProblems {
    private final PrimaryFirstReads reads;
    private final HiddenTallyCheck sealCheck;

    MissingResultProblems(PrimaryFirstReads reads, HiddenTallyCheck sealCheck) {
        this.reads = reads;
        this.sealCheck = sealCheck;
    }

    public Problem why(Box box) {
        Optional<BoxStatus> row =
                reads.read(connection -> BoxRows.status(connection, box.proposalId()));
        if (row.filter(found -> found.state() == BoxState.CANCELED).isPresent()) {
            return VotingProblem.NO_RESULT.with(
                    "The vote was canceled. Its tally and ballots show how it stood at that time.");
        }
        boolean held = row.filter(found -> found.state() == BoxState.HELD).isPresent();
        String why =
                held
                        ? "Voting has closed. The result is being checked before it is certified."
                        : "The result is certified a few seconds after voting ends.";
        return sealCheck
                .refusal(box, "result")
                .orElseGet(() ->
                        VotingProblem.RESULT_NOT_READY
                                .with(why)
                                .and(
                                        "endsAt",
                                        row.map(BoxStatus::endsAt)
                                                .orElse(box.scheduledEnd())
                                                .toString()));
    }
}
