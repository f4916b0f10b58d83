package com.rechain.dao.voting.box.candidate;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The result of withdrawing a candidate. */
sealed interface WithdrawalOutcome {

    /** Lists all candidates who have withdrawn so far. */
    @Schema(name = "Withdrawals")
    record Withdrawn(
            @Schema(description = "The numbers of the candidates, from 1") List<Integer> withdrawn)
            implements WithdrawalOutcome {}

    /** The vote is not an election, so it has no candidates. */
    record NoElection() implements WithdrawalOutcome {}

    /** There is no such option, or it is the default one. */
    record NoCandidate() implements WithdrawalOutcome {}

    /** The vote has ended, or was canceled. */
    record TooLate(String state) implements WithdrawalOutcome {}
}
