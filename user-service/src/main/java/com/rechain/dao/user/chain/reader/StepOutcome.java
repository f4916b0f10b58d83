package com.rechain.dao.user.chain.reader;

import com.rechain.dao.user.chain.reading.Progress;
import com.rechain.dao.user.chain.token.TokenProblem;

/** The result of one step in reading a token's balances from the chain. */
sealed interface StepOutcome {
    /** The progress is saved, and more steps remain. */
    record Advanced() implements StepOutcome {}

    /** The block is not final yet. */
    record NotFinal() implements StepOutcome {}

    /** The balances add up to the supply. */
    record Complete(Progress result) implements StepOutcome {}

    /** The balances do not add up. The reading is set back to scan the logs again. */
    record Mismatch(int rescans, TokenProblem problem) implements StepOutcome {}

    /** The contract is unusable as a source of voting weights. */
    record Unfit(TokenProblem problem) implements StepOutcome {}

    /** The contract no longer returns one delegate per holder. Later turns read only balances. */
    record DelegatesLost(String cause) implements StepOutcome {}

    /** Another worker has taken over the lease. */
    record LeaseLost() implements StepOutcome {}
}
