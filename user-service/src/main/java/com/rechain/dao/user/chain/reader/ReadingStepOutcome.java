package com.rechain.dao.user.chain.reader;

import com.rechain.dao.user.chain.reading.BalanceReadingProgress;
import com.rechain.dao.user.chain.token.TokenProblem;

/** The result of one step in reading a token's balances from the chain. */
sealed interface ReadingStepOutcome {
    /** The progress is saved, and more steps remain. */
    record Advanced() implements ReadingStepOutcome {}

    /** The block is not final yet. */
    record NotFinal() implements ReadingStepOutcome {}

    /** The balances add up to the supply. */
    record Complete(BalanceReadingProgress result) implements ReadingStepOutcome {}

    /** The balances do not add up. The reading is set back to scan the logs again. */
    record Mismatch(int rescans, TokenProblem problem) implements ReadingStepOutcome {}

    /** The contract is unusable as a source of voting weights. */
    record TokenUnusable(TokenProblem problem) implements ReadingStepOutcome {}

    /** The contract no longer returns one delegate per holder. Later turns read only balances. */
    record DelegatesLost(String cause) implements ReadingStepOutcome {}

    /** Another worker has taken over the lease. */
    record LeaseLost() implements ReadingStepOutcome {}
}
