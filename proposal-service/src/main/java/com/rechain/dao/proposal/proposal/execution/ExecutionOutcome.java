package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.proposal.proposal.state.ProposalState;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of retrying actions or marking one as done. */
public sealed interface ExecutionOutcome {
    /** The request was accepted. */
    record Changed(ExecutionView execution) implements ExecutionOutcome {}

    /** The proposal does not exist any more. */
    record Gone(UUID id) implements ExecutionOutcome {}

    /** Actions cannot run in this state; {@code eta} is their earliest time, if still ahead. */
    record NotOpen(ProposalState actual, @Nullable Instant eta) implements ExecutionOutcome {}

    /** The actions wait until the predecessor is executed. */
    record WaitsForPredecessor(ProposalState actual, UUID predecessorId)
            implements ExecutionOutcome {}

    /** An action is being carried out now. */
    record ActionRunning() implements ExecutionOutcome {}

    /** The action is not manual, or actions before it are not done. */
    record NotNextManualAction(int position) implements ExecutionOutcome {}
}
