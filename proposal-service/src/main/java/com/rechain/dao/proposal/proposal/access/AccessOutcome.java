package com.rechain.dao.proposal.proposal.access;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import java.util.UUID;

/** Whether a user may see a proposal. */
public sealed interface AccessOutcome {
    /** The user may see the proposal. */
    record Visible(ProposalRow row) implements AccessOutcome {}

    /** The proposal is hidden or does not exist. Clients must not see a difference. */
    record Hidden() implements AccessOutcome {}

    /** The user's membership cannot be checked right now. Deny access. */
    record Unknown() implements AccessOutcome {}

    /** The problem for callers of a proposal that is hidden from them, or does not exist. */
    static Problem notFound(UUID id) {
        return PlatformProblem.NOT_FOUND.with(
                "There is no proposal " + id + ", or you may not see it.");
    }
}
