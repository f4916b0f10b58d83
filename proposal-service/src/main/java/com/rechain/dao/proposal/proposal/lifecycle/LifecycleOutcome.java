package com.rechain.dao.proposal.proposal.lifecycle;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import java.util.List;
import java.util.UUID;

/** The result of publishing, signing or stopping a proposal. */
public sealed interface LifecycleOutcome {
    /** The proposal was changed. */
    record Changed(ProposalView proposal) implements LifecycleOutcome {}

    /** The proposal does not exist any more. */
    record Gone(UUID id) implements LifecycleOutcome {}

    /** The current state does not allow the change. */
    record WrongState(ProposalView actual) implements LifecycleOutcome {}

    /** The proposal has changed since the caller read it. */
    record Stale(String etag) implements LifecycleOutcome {}

    /** The voting window of the proposal is no longer possible. */
    record SchedulePassed(List<FieldError> errors) implements LifecycleOutcome {}

    /** An action is being carried out, so the proposal cannot be stopped now. */
    record ActionRunning() implements LifecycleOutcome {}

    /** A rule of the space or of the proposal forbids it. */
    record Refused(Problem problem) implements LifecycleOutcome {}

    /** The caller may not do this. {@code who} is the message for the response. */
    record NotAllowed(String who) implements LifecycleOutcome {}
}
